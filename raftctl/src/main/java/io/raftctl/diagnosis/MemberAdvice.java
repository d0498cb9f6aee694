package io.raftctl.diagnosis;

import io.raftd.client.Contact.Obstacle;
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
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the steps for members that are missing, have moved or have lost their disks. It advises a
 * change of members only if the leader would accept it now. Otherwise it gives no step, because
 * another problem must be solved first.
 */
public record MemberAdvice(ClusterView view) {
    /**
     * The step for a node that answers BUSY. Its refusal names the limit, and who has reached it.
     */
    public static final Step WHEN_BUSY =
            Step.of("end the clients that crowd it, or ask again from another host");

    /** A node that has answered the leader within this time is still running. */
    private static final long RUNNING_MS = 500;

    /** With this many working voters, the cluster still survives a failure after a removal. */
    private static final int ENOUGH_VOTERS = 3;

    boolean canChange() {
        return view.hasCommittedMembers()
                && view.health() != Health.UNAVAILABLE
                && view.voters().canCommit();
    }

    /** Returns whether a quorum would work if the members found each other. */
    private boolean couldCommit() {
        return view.voters()
                        .surplus(node -> MemberLookup.canVote(view, node)
                                && (!node.isReachable() || view.fitness(node) == Fitness.FIT))
                >= 0;
    }

    /** Returns the advice to wait if the node runs and the autopilot is repairing it, or null. */
    private @Nullable List<Step> byAutopilot(String id) {
        boolean runs = view.nodes().stream()
                .anyMatch(node -> id.equals(node.id()) && (node.isReachable() || node.isUp()));
        boolean lags =
                view.allCalled(id).stream().anyMatch(node -> view.fitness(node) == Fitness.LAGGING);
        return view.autopilotTasks().stream()
                .filter(task -> runs && task.node().equals(id) && task.state().isUnderWay())
                .findFirst()
                .map(task -> Stream.concat(
                                Stream.of(
                                        Step.note(task.sentence() + "."),
                                        Step.run("wait", "healthy")),
                                lags ? Stream.of(ifStillBehind(id)) : Stream.empty())
                        .toList())
                .orElse(null);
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
     * Returns the step that tells the cluster where a member is. It needs a quorum, but no leader.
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
            // The next leader may remove it at once. Any update tells the nodes all addresses.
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

    /** Returns the steps for a member that others try at an address that it has left, or null. */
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

    /** Returns the step that starts the nodes, or restarts them if they are silent and may hang. */
    private static Step start(List<NodeView> nodes, String where) {
        List<String> ids = nodes.stream().map(NodeView::name).toList();
        boolean silent =
                nodes.stream().anyMatch(node -> node.contact().obstacle() == Obstacle.SILENCE);
        return Step.deed(Deed.START, (silent ? "restart" : "start") + " raftd on " + where, ids);
    }

    /** Returns the steps for a missing member. They replace it only if it {@code mayBeLost}. */
    public List<Step> unreachable(NodeView node, boolean mayBeLost) {
        String id = node.name();
        // The autopilot waits for a learner that is down, but does not start it.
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

    /** Returns whether a member runs 1.0.0 or later, which brought both relays and priorities. */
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
        // A replaced voter can never return, and this one may only be restarting.
        return MemberLookup.hasLostDisk(view, member) || learner.name().equals(member.name())
                ? List.of(Step.of(text).command(replace))
                : List.of(start(member), Step.of("or " + text).command(replace).otherwise());
    }

    /** Returns a fit learner that could replace the voter, or null. One with its id comes first. */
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

    /** Returns the steps that bring a joiner in, in place of the member that it collides with. */
    public List<Step> join(JoinerView joiner) {
        String id = joiner.id();
        NodeView twin = twinOf(joiner);
        if (twin != null) {
            // No deed, because a program could not tell the two by their id.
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

    /** Returns the member that runs elsewhere with its data, under the joiner's id, or null. */
    public @Nullable NodeView twinOf(JoinerView joiner) {
        return view.allCalled(joiner.id()).stream()
                .filter(member -> !member.actualAddress().equals(joiner.address()))
                .filter(member -> member.isReachable()
                        ? !member.isDamaged() && !member.isBeyondRepair()
                        : member.witness() != null || answersLeader(member))
                .findFirst()
                .orElse(null);
    }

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

    /** Returns the steps for a view in which no node has given its status, but some are busy. */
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
