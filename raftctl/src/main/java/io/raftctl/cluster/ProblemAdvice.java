package io.raftctl.cluster;

import io.raftctl.output.Tone;
import io.raftd.client.Contact.Obstacle;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Reason;
import io.raftd.names.AlarmCode;
import io.raftd.names.MemberState;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Deed;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the advice for each problem in {@link ClusterProblems}. The advice for a node's alarms
 * comes from {@code AlarmText} instead.
 *
 * @param dashboard whether the advice may name the dashboard's keyboard shortcuts
 * @param silentMs gives the time since a node last answered, or null if that is unknown
 */
record ProblemAdvice(
        ClusterView view, boolean dashboard, Function<NodeView, @Nullable Long> silentMs) {

    /**
     * A node that has been silent for less than this time may just be restarting, so the advice
     * does not yet suggest replacing it.
     */
    private static final long RESTART_MS = 60_000;

    /** About how much of the state a lease takes. */
    private static final long LEASE_BYTES = 192;

    /** A node that has answered the leader within this time is still running. */
    private static final long RUNNING_MS = 500;

    ProblemAdvice(ClusterView view) {
        this(view, false, node -> null);
    }

    List<Step> of(Reason reason) {
        NodeView node = MemberLookup.subject(view, reason);
        return switch (reason.code()) {
            case NOT_FORMED -> notFormed();
            case NO_QUORUM, NO_LEADER -> unlessMoved(view.members(), noLeader());
            case WRITES_REFUSED ->
                List.of(Step.deed(
                                Deed.FREE_DISK,
                                "free disk space there",
                                view.alarms().stream()
                                        .filter(alarm ->
                                                AlarmCode.of(alarm.code()) == AlarmCode.NO_SPACE)
                                        .map(alarm -> alarm.node())
                                        .toList())
                        .thenRun("wait", "healthy"));
            case NOT_SERVING -> List.of(Step.run("elections", "history", "--since", "10m"));
            case UNREACHABLE ->
                node == null ? List.of() : unlessMoved(List.of(node), unreachable(node));
            case CUT_OFF -> node == null ? List.of() : unlessMoved(List.of(node), cutOff(node));
            case LAGGING, REBUILDING -> List.of(Step.run("wait", "caught-up=" + reason.node()));
            case ALARM,
                    CERTIFICATE_EXPIRES,
                    CERTIFICATE_UNUSABLE,
                    ACCEPTS_PLAIN,
                    CERTIFICATE_CONSTRAINT,
                    RELOAD_FAILED,
                    RULE_MATCHES_NOTHING -> List.of();
            case DIVERGED -> List.of(Step.run("log", "compare"));
            case BACKUP_OVERDUE ->
                List.of(
                        Step.of("find the cause: systemctl status raftd-backup.timer raftd-backup"),
                        Step.note("to make a backup now:").command("snapshot", "save", "backups/"));
            case STATE_SIZE -> stateSize(node);
            case HISTORY_SHORT ->
                List.of(
                        Step.of("give all nodes more free disk space"),
                        Step.note("below feature level 4, the heap limits it too:")
                                .command("feature-level", "raise"));
            case OTHER_CLUSTER ->
                List.of(Step.of("stop that node, or remove its address from your endpoints"));
            case LOW_DISK -> node == null ? List.of() : lowDisk(node);
        };
    }

    /**
     * If one of the members has moved, returns the advice to update that member's address.
     * Otherwise returns {@code advice}.
     */
    private List<Step> unlessMoved(List<NodeView> members, List<Step> advice) {
        for (NodeView member : members) {
            String address = MemberLookup.newAddress(view, member);
            if (address != null) {
                return List.of(Step.run("member", "update", member.name(), address));
            }
        }
        return advice;
    }

    private List<Step> notFormed() {
        List<NodeView> waiting = view.nodes().stream()
                .filter(node -> node.status() != null
                        && MemberState.WAITING.is(node.status().getState()))
                .toList();
        if (waiting.isEmpty()) {
            return List.of(
                    Step.of("start every node of the --bootstrap list").thenRun("wait", "leader"));
        }
        List<Step> steps = new ArrayList<>();
        steps.add(Step.note("It waits to be added. CLUSTER is the address of any member."));
        for (NodeView node : waiting) {
            steps.add(Step.run("-e", "CLUSTER", "member", "add", node.name(), node.address()));
        }
        return steps;
    }

    private List<Step> noLeader() {
        int votes = MemberLookup.missingVotes(view);
        if (votes == 0) {
            return List.of(
                    Step.note("If this lasts, check the network between the voters."),
                    Step.run("events", "--since", "5m", "--type", "election_timeout,prevote,vote"));
        }
        List<String> stopped = MemberLookup.voters(
                view, node -> !node.isReachable() && MemberLookup.onEmptyDisk(view, node) == null);
        if (stopped.size() < votes && !MemberLookup.reportsNoLeader(view)) {
            return List.of(Step.run("status"));
        }
        if (stopped.size() < votes) {
            return List.of(
                    Step.note("Too few voters still have their logs to elect a leader."),
                    Step.deed(Deed.RECOVER, "if the logs are lost for good:")
                            .command("recover", "survey", "--help"));
        }
        String nodes = stopped.size() == votes
                ? Phrases.and(stopped)
                : votes == 1
                        ? Phrases.or(stopped) + " (one is enough)"
                        : "any " + votes + " of " + Phrases.and(stopped);
        return List.of(Step.deed(Deed.START, "start raftd on " + nodes, stopped)
                .thenRun("wait", "leader"));
    }

    private List<Step> unreachable(NodeView node) {
        if (node.contact().obstacle() == Obstacle.DENIAL) {
            return List.of(Step.of("compare its certificate with yours:")
                    .command("tls", "show", node.address()));
        }
        if (node.witness() != null) {
            return List.of(Step.of("check your network path to it, or upgrade " + node.witness()
                    + " so that it relays"));
        }
        if (MemberLookup.missingVotes(view) > 0) {
            return List.of();
        }
        String id = node.name();
        String caughtUp = "caught-up=" + id;
        List<String> replace = node.isVoter()
                ? List.of("member", "replace", id, id)
                : List.of("member", "remove", id);
        if (MemberLookup.onEmptyDisk(view, node) != null) {
            return List.of(Step.of("mount its old disk, or:").command(replace));
        }
        if (answersLeader(node)) {
            return List.of(
                    Step.note("It still answers the leader."),
                    Step.of("check your network path to it").thenRun("wait", caughtUp));
        }
        NodeView learner = spareLearner(id);
        if (node.isVoter() && learner != null) {
            return List.of(Step.of("let " + learner.name() + " take its place:")
                    .command("member", "replace", id, learner.name()));
        }
        Step start =
                Step.deed(Deed.START, "start raftd on that host", id).thenRun("wait", caughtUp);
        Long silent = silentMs.apply(node);
        return silent != null && silent < RESTART_MS
                ? List.of(start)
                : List.of(
                        start, Step.of("if its disk is lost:").command(replace).otherwise());
    }

    private static boolean answersLeader(NodeView node) {
        NodeView.Progress progress = node.progress();
        return progress != null
                && progress.reachable()
                && progress.lastContactMs() != null
                && progress.lastContactMs() < RUNNING_MS;
    }

    /**
     * Returns a learner that could replace the voter, or null. Prefers a learner that has the same
     * id as the voter.
     */
    private @Nullable NodeView spareLearner(String voter) {
        return view.nodes().stream()
                .filter(node -> node.isLearner() && node.isReachable())
                .max(Comparator.comparing(node -> node.name().equals(voter)))
                .orElse(null);
    }

    private List<Step> cutOff(NodeView node) {
        return List.of(
                Step.deed(
                        Deed.MEND_LINK,
                        "check the network between " + node.name() + " and " + view.leader(),
                        Stream.of(node.name(), view.leader())
                                .filter(Objects::nonNull)
                                .toList()),
                Step.run("-e", node.address(), "health", "--local"),
                Step.note("before you stop another voter:").command("member", "can-stop", "ID"));
    }

    /** Returns whether leases without keys take at least a quarter of the state. */
    private static boolean hasLeakedLeases(NodeView node) {
        Status status = node.status();
        if (status == null) {
            return false;
        }
        long withoutKeys =
                status.getCoordination().getLeases() - status.getCoordination().getKeys();
        return withoutKeys * LEASE_BYTES > status.getStateSize() / 4;
    }

    private List<Step> stateSize(@Nullable NodeView node) {
        if (node == null && view.members().stream().anyMatch(ProblemAdvice::hasLeakedLeases)) {
            return List.of(
                    Step.note(
                            "Leases without keys take much of it. A program may be leaking them."),
                    Step.run("leases"),
                    Step.run("leases", "revoke", "--empty"));
        }
        return node == null
                ? List.of(
                        Step.of("delete keys, or give all nodes more heap or a larger --max-state"))
                : List.of(
                        Step.note("A snapshot or a restore may need that copy."),
                        Step.deed(
                                Deed.ADD_MEMORY,
                                "restart " + node.name() + " with a larger -Xmx in RAFTD_JAVA_OPTS",
                                node.name()));
    }

    private List<Step> lowDisk(NodeView node) {
        String free = "free space on " + MemberLookup.host(node);
        if (!node.equals(view.leaderNode())) {
            return List.of(Step.deed(Deed.FREE_DISK, free, node.name()));
        }
        String risk = "It is the leader: when its disk is full, ";
        String successor = successor();
        if (successor == null) {
            return List.of(
                    Step.note(risk + "writes fail."), Step.deed(Deed.FREE_DISK, free, node.name()));
        }
        risk += "writes fail until it hands over.";
        return dashboard
                ? List.of(
                        Step.note(risk),
                        Step.of("press T to hand leadership to " + successor + ", then " + free))
                : List.of(
                        Step.note(risk),
                        Step.run("leader", "transfer", successor),
                        Step.deed(Deed.FREE_DISK, free, node.name()));
    }

    /**
     * Returns the problem-free voter that has the smallest lag, or null if there is no such voter.
     */
    private @Nullable String successor() {
        return view.usableVoters().stream()
                .filter(node -> NodeStateText.tone(view, node) == Tone.PLAIN)
                .sorted(Comparator.comparing(NodeView::name))
                .min(Comparator.comparingLong(node ->
                        Objects.requireNonNullElse(NodeStateText.lag(node), Long.MAX_VALUE)))
                .map(NodeView::name)
                .orElse(null);
    }

    List<Step> noSpare() {
        List<NodeView> usable = view.usableVoters();
        List<String> failed = MemberLookup.voters(view, node -> !usable.contains(node));
        String until = Phrases.or(failed) + " is back";
        if (MemberLookup.missingVoters(view).isEmpty()) {
            until = Phrases.or(failed) + " works again";
        } else if (spareLearner(failed.get(0)) != null) {
            until = (usable.size() == 2 ? "a third" : "another") + " voter is up";
        }
        return List.of(Step.of("do not stop "
                + Phrases.or(MemberLookup.voters(view, usable::contains)) + " until " + until));
    }

    /** Returns the error of each address, followed by the advice. */
    List<Step> noAnswer() {
        List<Step> steps = new ArrayList<>();
        for (NodeView node : view.nodes()) {
            steps.add(Step.note(node.address() + "  " + node.error()));
        }
        steps.add(Step.of("check the VPN, the network and the addresses (raftctl -e)"));
        view.nodes().stream()
                .min(Comparator.comparingLong(
                        node -> Objects.requireNonNullElse(silentMs.apply(node), Long.MAX_VALUE)))
                .ifPresent(node -> steps.add(Step.of("log in to a node and run:")
                        .command("-e", node.address(), "health", "--local")));
        return steps;
    }
}
