package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.AutopilotTask;
import io.raftctl.cluster.view.BrokenLink;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Contact.Obstacle;
import io.raftd.quorum.Fitness;
import io.raftd.text.HostPort;
import io.raftd.text.ManualAction;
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
 * Chooses what an operator should do about members that are unreachable, have moved or have lost
 * their disks. The advice is a list of steps. Each step is one line of text, which may end in a
 * raftctl command.
 *
 * <p>A membership change is advised only if the cluster could carry it out now. Otherwise the
 * change is left out, and the list may be empty, because another problem must be solved first.
 *
 * <p>A <em>joiner</em> is a running node with an empty data directory, which waits to be added. The
 * <em>autopilot</em> is an optional feature with which the leader adds and repairs members
 * automatically. While the autopilot works on a node, the advice is to wait.
 *
 * @param view the status that each node gave when raftctl last asked
 */
public record MemberAdvice(ClusterView view) {
    /**
     * The advice for a node that is too busy with other clients to give raftctl its status. The
     * text has no details, because it is printed after the node's error message. That message says
     * which resource, such as connections, has run out, and which clients use it.
     */
    public static final Step WHEN_BUSY =
            Step.of("stop the clients that overload raftd, or retry from another host");

    /**
     * The number of working voters that must remain for the removal of a dead voter to be advised.
     * With three, the cluster can still tolerate one failure afterwards.
     */
    private static final int ENOUGH_VOTERS = 3;

    /** Returns whether the leader would accept a change of members now, and could commit it. */
    boolean canChange() {
        return view.hasCommittedMembers()
                && !view.isUnavailable()
                && view.voters().canCommit();
    }

    /**
     * Returns whether the running, healthy voters would be a quorum if they knew each other's
     * current addresses.
     */
    private boolean couldCommit() {
        return view.voters()
                        .surplus(node -> MemberLookup.canVote(view, node)
                                && (!node.isReachable() || view.fitness(node) == Fitness.FIT))
                >= 0;
    }

    /**
     * Returns the advice to wait, if the node with this id is running and the autopilot is adding
     * or repairing it. Otherwise returns null.
     */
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
     * Returns the details that can make the advice for the node with this id differ from the advice
     * for another node. Callers pass them to {@link Finding#groupedBy}, so that the same problem on
     * two nodes is reported only once if these details are equal.
     *
     * <p>One detail is the autopilot's current task for the node, if there is one. The other
     * applies to a joiner that has too little memory for the cluster's data: it is the amount of
     * data that the joiner can hold.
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

    /**
     * Returns the steps for the member with this id, whose log is damaged. The advice is to discard
     * the log, so that the leader sends it again, or to wait if the autopilot is already repairing
     * the member. There are no steps while the cluster has no working leader and quorum.
     */
    List<Step> damaged(String id) {
        List<Step> wait = byAutopilot(id);
        if (wait != null || !canChange()) {
            return wait == null ? List.of() : wait;
        }
        return List.of(
                Step.manual(
                                ManualAction.REBUILD_LOG,
                                "stop " + id + ", drop its log and start it again",
                                id)
                        .thenRun("wait", "caught-up=" + id),
                Step.note("to drop the log:").command("log", "rebuild", "--data-dir", "DIR"));
    }

    /**
     * Returns the steps for a member that now runs at {@code address}. Normally that is the command
     * {@code member update}, which also works without a leader as long as a quorum is running. The
     * advice is to wait if the autopilot is already repairing the member. There are no steps if the
     * command would not help now.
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
                : canChange() && !HostPort.same(address, member.address());
        List<NodeView> lasting = view.voters().current();
        if (helps && member.isVoter() && !lasting.contains(member)) {
            // A membership change is removing this voter. The next leader may complete the removal
            // at once, and a command that names the voter would then fail. So name a voter that
            // stays instead. That works too, because "member update" always tells the nodes the
            // current addresses of all members.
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
     * Returns the steps for a member that is cut off by an outdated address: either the member has
     * moved, or it connects to the old address of a peer that has moved. Returns null if the member
     * has not moved and there is no advice for such a peer.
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
                : List.of(Step.manual(
                        ManualAction.MEND_LINK,
                        "check the network and the firewalls between them",
                        link.from().name(),
                        link.to().name()));
    }

    /**
     * Returns the steps that let a cluster without a leader elect one. If enough voters are
     * running, the advice is to correct their addresses or check their network. If too few are
     * running, the advice is to start stopped voters. Disaster recovery, for logs that are lost for
     * good, is mentioned only as a last resort.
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
                            Step.note("If this persists, check the network between the voters."),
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
                            Step.note("Too few voters have intact logs to form a quorum."),
                            Step.manual(ManualAction.RECOVER, "if the logs are lost for good:")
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
                        ? "the disk of " + ids.getFirst() + " is"
                        : "the disks of " + Phrases.and(ids)
                                + (fatal == 2 ? " are both" : " are all");
        return certain
                ? List.of(
                        start,
                        Step.manual(ManualAction.RECOVER, "only if " + disks + " lost for good:")
                                .command("recover", "--help")
                                .otherwise())
                : List.of(start);
    }

    private static Step start(NodeView node) {
        return start(List.of(node), "that host").thenRun("wait", "caught-up=" + node.name());
    }

    /**
     * Returns the step that tells the operator to start the nodes. {@code where} names their hosts
     * in the text. The step says "restart" if a request to one of the nodes has timed out, because
     * that node's process may still exist but hang.
     */
    private static Step start(List<NodeView> nodes, String where) {
        List<String> ids = nodes.stream().map(NodeView::name).toList();
        boolean silent =
                nodes.stream().anyMatch(node -> node.contact().obstacle() == Obstacle.SILENCE);
        return Step.manual(
                ManualAction.START, (silent ? "restart" : "start") + " raftd on " + where, ids);
    }

    /**
     * Returns the steps for a member that does not answer raftctl.
     *
     * @param mayBeLost whether the member may be gone for good, because it has been silent for a
     *     long or unknown time. The advice then also says how to replace or remove it.
     */
    public List<Step> unreachable(NodeView node, boolean mayBeLost) {
        String id = node.name();
        // The autopilot may have a task for this unreachable node itself (the same data directory
        // and address), as opposed to a successor with the same id. Such a task only waits for the
        // node to come back, because the autopilot cannot start a process. So the operator must not
        // be told to wait as well.
        boolean isAwaited = view.autopilotTasks().stream()
                .anyMatch(task -> Objects.equals(task.diskId(), node.diskId())
                        && HostPort.same(task.address(), node.address()));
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
            return List.of(
                    Step.of("check connectivity to " + id + " from here and from " + witness));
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
        for (JoinerView joiner : JoinerView.newcomers(view)) {
            if (node.equals(replaceableBy(joiner))) {
                return List.of(start, takeOver(node, joiner).otherwise());
            }
        }
        List<Step> steps = new ArrayList<>(List.of(
                start,
                Step.manual(
                                ManualAction.START_EMPTY,
                                "if its disk is lost: start it on an empty directory with --join "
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
     * Returns the steps with which another node, a joiner or a learner, takes the place of an
     * unreachable member. Returns null if no node can do so now, and the caller should give its
     * usual advice, such as to restart the member. Returns an empty list if there is nothing to
     * advise yet, for example because the member has lost its disk and the cluster cannot change
     * its members now.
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
        // Advise only the replacement if the voter has lost its disk, or if the learner has the
        // voter's id and so was added to replace it. Otherwise advise starting the voter first: it
        // may only be restarting, and once replaced it can never return.
        return MemberLookup.hasLostDisk(view, member) || learner.name().equals(member.name())
                ? List.of(Step.of(text).command(replace))
                : List.of(start(member), Step.of("or " + text).command(replace).otherwise());
    }

    /**
     * Returns a learner that is up to date and could replace the voter, or null if there is none.
     * If a second member has the voter's id, only that member is considered, because it was added
     * as the voter's replacement.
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
     * Returns the steps that make a joiner a member. If an existing member has the joiner's id or
     * address, the advice is to replace that member with the joiner. The exception is a member that
     * is still running with its data. A new node is first offered as the replacement of a dead
     * voter, because that voter would otherwise still count towards the size of the quorum.
     */
    public List<Step> join(JoinerView joiner) {
        String id = joiner.id();
        NodeView twin = twinOf(joiner);
        if (twin != null) {
            // This step is deliberately plain text. Step.manual would add an action and a node id
            // for programs that carry out advice. But here the joiner and a working member have the
            // same id, so such a program might wipe the member.
            return List.of(Step.of("start it on an empty directory with a new --id; " + id
                    + " already runs at " + twin.actualAddress()));
        }
        List<Step> wait = byAutopilot(id);
        if (wait != null) {
            return wait;
        }
        if (view.removed().stream().anyMatch(gone -> gone.diskId().equals(joiner.diskId()))) {
            return List.of(Step.manual(
                    ManualAction.START_EMPTY,
                    "restart " + id
                            + " on an empty directory, because its current one belongs"
                            + " to a removed member",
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
                                        || HostPort.same(member.address(), joiner.address())))) {
            return List.of();
        }
        if (others.isEmpty()) {
            List<String> add = List.of("member", "add", id, joiner.address());
            NodeView dead = deadVoterFor(joiner);
            return dead == null
                    ? List.of(Step.run(add))
                    : List.of(
                            takeOver(dead, joiner),
                            Step.note("if " + dead.name() + " will come back:").command(add));
        }
        NodeView old = others.getFirst();
        if (old.isLearner()) {
            return List.of(
                    remove("", old),
                    Step.note("to add it again:").command("member", "add", id, joiner.address()));
        }
        boolean sameId = id.equals(old.id());
        return List.of(Step.of(sameId ? "mount its old disk, or:" : "")
                .command(
                        "member",
                        "replace",
                        old.name(),
                        id,
                        sameId && HostPort.same(joiner.address(), old.address())
                                ? List.of()
                                : joiner.address()));
    }

    /** Returns the dead voter that {@link #join} offers to replace with this new node, or null. */
    public @Nullable NodeView replaceableBy(JoinerView joiner) {
        NodeView dead = deadVoterFor(joiner);
        return dead != null && join(joiner).contains(takeOver(dead, joiner)) ? dead : null;
    }

    /**
     * Returns a voter of which there is no sign of life, and which has no successor with its own id
     * or address. Several new nodes get different voters, as long as there are enough.
     */
    private @Nullable NodeView deadVoterFor(JoinerView joiner) {
        List<NodeView> dead = view.members().stream()
                .filter(node -> node.isVoter()
                        && !node.isReachable()
                        && !node.isBusy()
                        && node.witness() == null
                        && !answersLeader(node)
                        && MemberLookup.newAddress(view, node) == null
                        && view.allCalled(node.name()).size() == 1
                        && JoinerView.all(view).stream().noneMatch(each -> each.collidesWith(node)))
                .toList();
        long earlier = JoinerView.newcomers(view).stream()
                .filter(other -> other.id().compareTo(joiner.id()) < 0)
                .count();
        return dead.isEmpty() ? null : dead.get((int) (earlier % dead.size()));
    }

    private static Step takeOver(NodeView dead, JoinerView joiner) {
        return Step.of("if " + dead.name() + " is gone for good:")
                .command("member", "replace", dead.name(), joiner.id(), joiner.address());
    }

    /**
     * Returns the member that has the joiner's id and is still running, with its data, at a
     * different address. Returns null if there is none. If such a member exists, the joiner was
     * started with the wrong id, and must not replace the member.
     */
    public @Nullable NodeView twinOf(JoinerView joiner) {
        return view.allCalled(joiner.id()).stream()
                .filter(member -> !HostPort.same(member.actualAddress(), joiner.address()))
                .filter(member -> member.isReachable()
                        ? !member.isDamaged() && !member.isBeyondRepair()
                        : member.witness() != null || answersLeader(member))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the steps for a member whose log lags: wait for it to catch up, or else check its
     * connection to the leader. There are no steps while the leader's disk has stalled, because the
     * leader then cannot read the entries that the member lacks.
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
        return Step.manual(
                ManualAction.MEND_LINK,
                text,
                Stream.concat(Stream.of(node), Stream.ofNullable(view.leader())).toList());
    }

    private Step remove(String text, NodeView member) {
        return Step.of(text).command("member", "remove", MemberLookup.uniqueName(view, member));
    }

    private boolean answersLeader(NodeView node) {
        NodeView.Progress progress = node.progress();
        return progress != null
                && progress.reachable()
                && progress.lastContactMs() != null
                && progress.lastContactMs() < Timers.ofLeader(view).lateMs();
    }

    /**
     * Returns the steps for the case that no node has given its status, but some have replied that
     * they are too busy. If other addresses refuse connections, the first step is to start raftd
     * there.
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
