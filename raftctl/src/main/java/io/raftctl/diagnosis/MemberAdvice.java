package io.raftctl.diagnosis;

import io.raftd.client.Contact.Obstacle;
import io.raftd.client.view.AutopilotTask;
import io.raftd.client.view.BrokenLink;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.NodeView;
import io.raftd.quorum.Fitness;
import io.raftd.text.Deed;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.SystemErrors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what an operator should do about members that are missing, have moved or have lost their
 * disks. The advice is a list of steps, each of which is one line and may end in a raftctl command.
 *
 * <p>A change of members is advised only if the leader would accept it now. Otherwise the list is
 * empty, because another problem must be solved first. A <em>joiner</em> is a running node with an
 * empty data directory, which waits to be added. The <em>autopilot</em> is the leader's optional
 * feature that adds and repairs members by itself. While it does so, the advice is to wait.
 *
 * @param view the statuses that the nodes gave in one poll
 */
public record MemberAdvice(ClusterView view) {
    /**
     * The advice for a node that has so many clients that it cannot answer raftctl. It names no
     * details, because the error that is printed before it says which limit was reached, and by
     * whom.
     */
    public static final Step WHEN_BUSY =
            Step.of("end the clients that crowd it, or ask again from another host");

    /** A node that has answered the leader within this time is still running. */
    private static final long RUNNING_MS = 500;

    /**
     * Removing a dead voter is advised only if this many others work, so that the cluster can still
     * tolerate the failure of a voter afterwards.
     */
    private static final int ENOUGH_VOTERS = 3;

    /** Returns whether the leader would accept a change of members now, and could commit it. */
    boolean canChange() {
        return view.hasCommittedMembers()
                && view.health() != Health.UNAVAILABLE
                && view.voters().canCommit();
    }

    /** Returns whether enough voters run to commit, once they know each other's addresses. */
    private boolean couldCommit() {
        return view.voters()
                        .surplus(node -> MemberLookup.canVote(view, node)
                                && (!node.isReachable() || view.fitness(node) == Fitness.FIT))
                >= 0;
    }

    /** Returns the advice to wait if the node runs and the autopilot is repairing it, or null. */
    private @Nullable List<Step> byAutopilot(String id) {
        boolean lags =
                view.allCalled(id).stream().anyMatch(node -> view.fitness(node) == Fitness.LAGGING);
        return repairOf(id)
                .map(task -> Stream.concat(
                                Stream.of(
                                        Step.note(task.sentence() + "."),
                                        Step.run("wait", "healthy")),
                                lags ? Stream.of(ifStillBehind(id)) : Stream.empty())
                        .toList())
                .orElse(null);
    }

    private Optional<AutopilotTask> repairOf(String id) {
        boolean runs = view.nodes().stream()
                .anyMatch(node -> id.equals(node.id()) && (node.isReachable() || node.isUp()));
        return view.autopilotTasks().stream()
                .filter(task -> runs && task.node().equals(id) && task.state().isUnderWay())
                .findFirst();
    }

    /**
     * Returns the values that the advice for this node may quote: what the autopilot does for it,
     * and its size limit if it is too small to join. The same problem on two nodes is reported
     * once, with one piece of advice, only if these values are equal.
     */
    List<Object> adviceValues(String id) {
        List<Object> values = new ArrayList<>();
        repairOf(id)
                .ifPresent(task -> Collections.addAll(
                        values,
                        task.action(),
                        task.state(),
                        task.reason(),
                        (task.waitMs() + 999) / 1000));
        JoinerView.all(view).stream()
                .filter(joiner -> joiner.id().equals(id) && joiner.sizeProblem(view) != null)
                .forEach(joiner -> values.add(Phrases.size(joiner.stateLimit())));
        return values;
    }

    /** Returns the steps for a damaged log, or none while no leader could supply a new one. */
    List<Step> damaged(String id) {
        List<Step> wait = byAutopilot(id);
        if (wait != null || !canChange()) {
            return wait == null ? List.of() : wait;
        }
        return List.of(
                Step.deed(Deed.REBUILD_LOG, "stop " + id + ", drop its log and start it again", id)
                        .thenRun("wait", "caught-up=" + id),
                Step.note("to drop the log:").command("log", "rebuild", "--data-dir", "DIR"));
    }

    /**
     * Returns the command that gives the cluster the new address of a member, or no step if it
     * would not help now. The command also works without a leader, as long as a quorum is running.
     */
    public List<Step> moved(NodeView member, String address) {
        List<Step> wait = byAutopilot(member.name());
        if (wait != null) {
            return wait;
        }
        boolean misdirected = !member.isReachable()
                || view.leader() == null && view.brokenLinks().isEmpty()
                || view.brokenLinks().stream()
                        .anyMatch(link -> link.misdirected() && link.to().equals(member));
        boolean helps = view.leader() == null
                ? misdirected && couldCommit()
                : canChange() && !address.equals(member.address());
        List<NodeView> lasting = view.voters().current();
        if (helps && member.isVoter() && !lasting.contains(member)) {
            // A change of members is removing this voter, and the next leader may complete that at
            // once, so a command that names it could fail. Name a voter that stays instead: any
            // update also tells the nodes where all others are.
            return lasting.stream()
                    .filter(NodeView::isReachable)
                    .limit(1)
                    .map(other -> Step.run(
                            "member",
                            "update",
                            MemberLookup.uniqueName(view, other),
                            Objects.requireNonNullElse(
                                    MemberLookup.newAddress(view, other), other.address())))
                    .toList();
        }
        return helps
                ? List.of(Step.run(
                        "member", "update", MemberLookup.uniqueName(view, member), address))
                : List.of();
    }

    /**
     * Returns the steps if an outdated address keeps this member from the others: it has moved, or
     * it calls a peer that has moved. Otherwise returns null.
     */
    @Nullable
    List<Step> ifMoved(NodeView member) {
        String address = MemberLookup.newAddress(view, member);
        if (address != null) {
            return moved(member, address);
        }
        return view.brokenLinks().stream()
                .filter(link -> link.misdirected() && link.from().equals(member))
                .map(this::link)
                .filter(steps -> !steps.isEmpty())
                .findFirst()
                .orElse(null);
    }

    public List<Step> link(BrokenLink link) {
        return link.misdirected()
                ? moved(link.to(), link.to().actualAddress())
                : List.of(Step.deed(
                        Deed.MEND_LINK,
                        "check the network and the firewalls between them",
                        link.from().name(),
                        link.to().name()));
    }

    /**
     * Returns the steps that let a cluster without a leader elect one. If enough voters run, the
     * advice is to correct their addresses or their network. If not, the stopped ones must be
     * started. Recovery from lost logs is only mentioned as a last resort.
     */
    List<Step> noLeader() {
        int votes = MemberLookup.missingVotes(view);
        if (votes == 0) {
            return view.members().stream()
                    .flatMap(member -> Stream.ofNullable(ifMoved(member)))
                    .filter(steps -> !steps.isEmpty())
                    .findFirst()
                    .or(() -> LeavingVoter.of(view).stream()
                            .filter(LeavingVoter::isApart)
                            .findFirst()
                            .map(LeavingVoter::reconnect))
                    .orElse(List.of(
                            Step.note("If this lasts, check the network between the voters."),
                            Step.run(
                                    "events",
                                    "--since",
                                    "5m",
                                    "--type",
                                    "election_timeout,prevote,vote")));
        }
        Predicate<NodeView> canVote = node -> MemberLookup.canVote(view, node);
        List<NodeView> stopped = view.voters().weaker(canVote).stream()
                .filter(node -> !node.isReachable()
                        && !canVote.test(node)
                        && !MemberLookup.hasLostDisk(view, node))
                .sorted(Comparator.comparing(NodeView::name))
                .toList();
        boolean certain = MemberLookup.reportsNoLeader(view);
        if (stopped.size() < votes) {
            return certain
                    ? List.of(
                            Step.note("Too few voters still have their logs to elect a leader."),
                            Step.deed(Deed.RECOVER, "if the logs are lost for good:")
                                    .command("recover", "survey", "--help"))
                    : List.of(Step.run("status"));
        }
        List<String> ids = stopped.stream().map(NodeView::name).toList();
        String nodes = ids.size() == votes
                ? Phrases.and(ids)
                : votes == 1
                        ? Phrases.or(ids) + " (one is enough)"
                        : "any " + votes + " of " + Phrases.and(ids);
        Step start = start(stopped, nodes).thenRun("wait", "leader");
        int fatal = ids.size() - votes + 1;
        String disks = ids.size() > fatal
                ? fatal + " of the disks " + (fatal == 1 ? "is" : "are")
                : fatal == 1
                        ? "the disk of " + ids.get(0) + " is"
                        : "the disks of " + Phrases.and(ids)
                                + (fatal == 2 ? " are both" : " are all");
        return certain
                ? List.of(
                        start,
                        Step.deed(Deed.RECOVER, "only if " + disks + " lost for good:")
                                .command("recover", "--help")
                                .otherwise())
                : List.of(start);
    }

    private static Step start(NodeView node) {
        return start(List.of(node), "that host").thenRun("wait", "caught-up=" + node.name());
    }

    /**
     * Returns the step that starts the nodes. It says "restart" if one of them has timed out rather
     * than refused the connection, because its process may hang.
     */
    private static Step start(List<NodeView> nodes, String where) {
        List<String> ids = nodes.stream().map(NodeView::name).toList();
        boolean silent =
                nodes.stream().anyMatch(node -> node.contact().obstacle() == Obstacle.SILENCE);
        return Step.deed(Deed.START, (silent ? "restart" : "start") + " raftd on " + where, ids);
    }

    /**
     * Returns the steps for a member that does not answer raftctl.
     *
     * @param mayBeLost whether it has been silent for so long that the advice should also say how
     *     to replace it
     */
    public List<Step> unreachable(NodeView node, boolean mayBeLost) {
        String id = node.name();
        // If the autopilot has a task for this very node (the same disk and address), that task
        // merely waits for the node to come back. The autopilot cannot start a process, so the
        // operator must not be told to wait too.
        boolean isAwaited = view.autopilotTasks().stream()
                .anyMatch(task -> Objects.equals(task.diskId(), node.diskId())
                        && task.address().equals(node.address()));
        List<Step> wait = isAwaited ? null : byAutopilot(id);
        if (wait != null) {
            return wait;
        }
        if (node.contact().obstacle() == Obstacle.DENIAL) {
            return List.of(Step.of("compare its certificate with yours:")
                    .command("tls", "show", node.address()));
        }
        if (node.isBusy()) {
            return List.of(WHEN_BUSY);
        }
        List<Step> ofRefusal = node.advice().steps();
        if (!ofRefusal.isEmpty()) {
            return ofRefusal;
        }
        String witness = node.witness();
        if (witness != null) {
            return List.of(Step.of(
                    canRelay(witness)
                            ? "check the network to it, from here and from " + witness
                            : "check your network path to it, or upgrade " + witness
                                    + " so that it relays"));
        }
        List<Step> other = MemberLookup.hasLostDisk(view, node) ? null : ifMoved(node);
        other = other == null ? bySuccessor(node) : other;
        if (other != null || MemberLookup.missingVotes(view) > 0) {
            return other == null ? List.of() : other;
        }
        if (answersLeader(node)) {
            return List.of(
                    Step.note("It still answers the leader."),
                    Step.of("check your network path to it").thenRun("wait", "caught-up=" + id));
        }
        Step start = start(node);
        if (!mayBeLost || !canChange()) {
            return List.of(start);
        }
        if (node.isLearner()) {
            return List.of(start, remove("if its disk is lost:", node).otherwise());
        }
        List<Step> steps = new ArrayList<>(List.of(
                start,
                Step.deed(
                                Deed.START_EMPTY,
                                "if its disk is lost: start it empty, with --join "
                                        + Objects.requireNonNull(view.leaderNode())
                                                .address(),
                                id)
                        .otherwise(),
                Step.note("and then:").command("member", "replace", id, id)));
        if (view.usableVoters().size() >= ENOUGH_VOTERS) {
            steps.add(remove("if it is gone for good:", node).otherwise());
        }
        return steps;
    }

    /**
     * Returns whether a member can forward our requests to a node that we cannot reach. No field of
     * the status says so, but forwarding came in release 1.0.0, and so did the status field for the
     * leader priority. So the presence of that field is used as the sign.
     */
    private boolean canRelay(String id) {
        return view.allCalled(id).stream()
                .map(NodeView::status)
                .anyMatch(status -> status != null && status.hasLeaderPriority());
    }

    /**
     * Returns the steps with which another node takes a missing member's place, or null if none
     * can.
     */
    private @Nullable List<Step> bySuccessor(NodeView member) {
        if (!canChange()) {
            return MemberLookup.hasLostDisk(view, member) ? List.of() : null;
        }
        for (JoinerView joiner : JoinerView.all(view)) {
            if (joiner.id().equals(member.id())
                    || joiner.collidesWith(member) && view.member(joiner.id()) == null) {
                return join(joiner);
            }
        }
        if (member.isLearner()) {
            return MemberLookup.hasLostDisk(view, member) ? List.of(remove("", member)) : null;
        }
        if (view.allCalled(member.name()).stream()
                .anyMatch(node -> view.fitness(node) == Fitness.LAGGING)) {
            return behind(member.name());
        }
        NodeView learner = spareLearner(member);
        if (learner == null || answersLeader(member)) {
            return MemberLookup.hasLostDisk(view, member) ? List.of() : null;
        }
        String text = "let " + learner.name() + " take its place:";
        List<String> replace = List.of("member", "replace", member.name(), learner.name());
        // Advise a plain replacement only if the voter has lost its disk, or the learner was added
        // to replace it. Otherwise advise a start first: the voter may only be restarting, and a
        // replaced voter can never return.
        return MemberLookup.hasLostDisk(view, member) || learner.name().equals(member.name())
                ? List.of(Step.of(text).command(replace))
                : List.of(start(member), Step.of("or " + text).command(replace).otherwise());
    }

    /**
     * Returns a learner that is up to date and could replace the voter, or null. If another member
     * has the same id as the voter, only that one is considered, since it was added as the
     * replacement.
     */
    @Nullable
    NodeView spareLearner(NodeView voter) {
        boolean hasNamesake = view.allCalled(voter.name()).size() > 1;
        return view.members().stream()
                .filter(node ->
                        node.isLearner() && node.isReachable() && view.fitness(node) == Fitness.FIT)
                .filter(node -> hasNamesake
                        ? node.name().equals(voter.name())
                        : view.allCalled(node.name()).size() == 1)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the steps that make a joiner a member. If a member already has its id or address, the
     * joiner replaces that member, unless that member is still running with its data.
     */
    public List<Step> join(JoinerView joiner) {
        String id = joiner.id();
        NodeView twin = twinOf(joiner);
        if (twin != null) {
            // This step is only text. A step can also carry an action and a node id, on which a
            // program can act. But here two nodes have that id, and a program might wipe the wrong
            // one.
            return List.of(Step.of("start it empty with its own --id; " + id + " runs at "
                    + twin.actualAddress()));
        }
        List<Step> wait = byAutopilot(id);
        if (wait != null) {
            return wait;
        }
        if (view.removed().stream().anyMatch(gone -> gone.diskId().equals(joiner.diskId()))) {
            return List.of(Step.deed(
                    Deed.START_EMPTY,
                    "restart " + id + " on an empty directory, because this one was removed",
                    id));
        }
        if (joiner.hasFullDisk(view)) {
            return List.of(joiner.freeDisk());
        }
        String tooSmall = joiner.sizeProblem(view);
        if (tooSmall != null) {
            return List.of(Step.note(tooSmall + "."), joiner.addMemory());
        }
        List<NodeView> others = view.members().stream()
                .filter(joiner::collidesWith)
                .sorted(Comparator.comparing(member -> !id.equals(member.id())))
                .toList();
        if (!canChange()
                || others.stream()
                        .anyMatch(member -> member.isReachable()
                                && (member.isLearner()
                                        || member.address().equals(joiner.address())))) {
            return List.of();
        }
        if (others.isEmpty()) {
            return List.of(Step.run("member", "add", id, joiner.address()));
        }
        NodeView old = others.get(0);
        if (old.isLearner()) {
            return List.of(
                    remove("", old),
                    Step.note("to add it again:").command("member", "add", id, joiner.address()));
        }
        boolean sameId = id.equals(old.id());
        if (!sameId && MemberLookup.needsUniqueAddresses(view)) {
            return List.of(remove("", old), Step.run("member", "add", id, joiner.address()));
        }
        return List.of(Step.of(sameId ? "mount its old disk, or:" : "")
                .command(
                        "member",
                        "replace",
                        old.name(),
                        id,
                        sameId && joiner.address().equals(old.address())
                                ? List.of()
                                : joiner.address()));
    }

    /**
     * Returns the member that has the joiner's id and still runs with its data at another address,
     * or null. If there is one, the joiner was started with a wrong id, and must not replace it.
     */
    public @Nullable NodeView twinOf(JoinerView joiner) {
        return view.allCalled(joiner.id()).stream()
                .filter(member -> !member.actualAddress().equals(joiner.address()))
                .filter(member -> member.isReachable()
                        ? !member.isDamaged() && !member.isBeyondRepair()
                        : member.witness() != null || answersLeader(member))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the steps for a member that lags. There are none while the disk of the leader has
     * stalled, because the leader then cannot read the entries that the member lacks.
     */
    List<Step> behind(String node) {
        NodeView leader = view.leaderNode();
        if (leader != null && view.fitness(leader) == Fitness.DISK_STALLED) {
            return List.of();
        }
        return List.of(Step.run("wait", "caught-up=" + node), ifStillBehind(node));
    }

    private Step ifStillBehind(String node) {
        return linkToLeader("if it does not catch up: check its link to the leader", node)
                .otherwise();
    }

    Step linkToLeader(String text, String node) {
        return Step.deed(
                Deed.MEND_LINK,
                text,
                Stream.concat(Stream.of(node), Stream.ofNullable(view.leader())).toList());
    }

    private Step remove(String text, NodeView member) {
        return Step.of(text).command("member", "remove", MemberLookup.uniqueName(view, member));
    }

    private static boolean answersLeader(NodeView node) {
        NodeView.Progress progress = node.progress();
        return progress != null
                && progress.reachable()
                && progress.lastContactMs() != null
                && progress.lastContactMs() < RUNNING_MS;
    }

    /**
     * Returns the steps if no node has given its status, but some have answered that they are busy.
     */
    public List<Step> whenOnlyBusyNodesAnswer() {
        List<String> refusing = view.nodes().stream()
                .filter(node -> SystemErrors.isRefused(node.error()))
                .map(NodeView::address)
                .toList();
        return refusing.isEmpty()
                ? List.of(WHEN_BUSY)
                : List.of(Step.of("start raftd at " + Phrases.and(refusing)), WHEN_BUSY);
    }
}
