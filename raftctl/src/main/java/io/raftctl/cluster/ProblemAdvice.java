package io.raftctl.cluster;

import io.raftctl.output.Tone;
import io.raftd.client.Contact.Obstacle;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Reason;
import io.raftd.names.MemberState;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Remedy;
import io.raftd.text.ShellWord;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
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
    private static final Remedy REMEDY = new Remedy();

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

    Remedy of(Reason reason) {
        NodeView node = MemberLookup.subject(view, reason);
        return switch (reason.code()) {
            case NOT_FORMED -> notFormed();
            case NO_QUORUM, NO_LEADER -> unlessMoved(view.members(), noLeader());
            case WRITES_REFUSED -> REMEDY.thenWait("free disk space there", "healthy");
            case NOT_SERVING -> REMEDY.run("elections history --since 10m");
            case UNREACHABLE ->
                node == null ? new Remedy() : unlessMoved(List.of(node), unreachable(node));
            case CUT_OFF -> node == null ? new Remedy() : unlessMoved(List.of(node), cutOff(node));
            case LAGGING, REBUILDING -> REMEDY.await("caught-up=" + reason.node());
            case ALARM,
                    CERTIFICATE_EXPIRES,
                    CERTIFICATE_UNUSABLE,
                    ACCEPTS_PLAIN,
                    CERTIFICATE_CONSTRAINT,
                    RELOAD_FAILED,
                    RULE_MATCHES_NOTHING -> new Remedy();
            case DIVERGED -> REMEDY.run("log compare");
            case BACKUP_OVERDUE ->
                REMEDY.next("find the cause: systemctl status raftd-backup.timer raftd-backup")
                        .line("to make a backup now:", "snapshot save backups/");
            case STATE_SIZE -> stateSize(node);
            case HISTORY_SHORT ->
                REMEDY.next("give all nodes more free disk space")
                        .line(
                                "below feature level 4, the heap limits it too:",
                                "feature-level raise");
            case OTHER_CLUSTER ->
                REMEDY.next("stop that node, or remove its address from your endpoints");
            case LOW_DISK -> node == null ? new Remedy() : lowDisk(node);
        };
    }

    /**
     * If one of the members has moved, returns the advice to update that member's address.
     * Otherwise returns {@code advice}.
     */
    private Remedy unlessMoved(List<NodeView> members, Remedy advice) {
        for (NodeView member : members) {
            String address = MemberLookup.newAddress(view, member);
            if (address != null) {
                return REMEDY.run("member update " + member.name() + " " + address);
            }
        }
        return advice;
    }

    private Remedy notFormed() {
        List<NodeView> waiting = view.nodes().stream()
                .filter(node -> node.status() != null
                        && MemberState.WAITING.is(node.status().getState()))
                .toList();
        if (waiting.isEmpty()) {
            return REMEDY.thenWait("start every node of the --bootstrap list", "leader");
        }
        Remedy remedy = REMEDY.line("It waits to be added. CLUSTER is the address of any member.");
        for (NodeView node : waiting) {
            remedy = remedy.run("-e CLUSTER member add " + ShellWord.of(node.name()) + " "
                    + ShellWord.of(node.address()));
        }
        return remedy;
    }

    private Remedy noLeader() {
        int votes = MemberLookup.missingVotes(view);
        if (votes == 0) {
            return REMEDY.line("If this lasts, check the network between the voters.")
                    .run("events --since 5m --type election_timeout,prevote,vote");
        }
        List<String> stopped = MemberLookup.voters(
                view, node -> !node.isReachable() && MemberLookup.onEmptyDisk(view, node) == null);
        if (stopped.size() < votes && !MemberLookup.reportsNoLeader(view)) {
            return REMEDY.run("status");
        }
        if (stopped.size() < votes) {
            return REMEDY.line("Too few voters still have their logs to elect a leader.")
                    .next("if the logs are lost for good:", "recover survey --help");
        }
        String nodes = stopped.size() == votes
                ? Phrases.and(stopped)
                : votes == 1
                        ? Phrases.or(stopped) + " (one is enough)"
                        : "any " + votes + " of " + Phrases.and(stopped);
        return REMEDY.thenWait("start raftd on " + nodes, "leader");
    }

    private Remedy unreachable(NodeView node) {
        if (node.contact().obstacle() == Obstacle.DENIAL) {
            return REMEDY.next("compare its certificate with yours:", "tls show " + node.address());
        }
        if (node.witness() != null) {
            return REMEDY.next("check your network path to it, or upgrade " + node.witness()
                    + " so that it relays");
        }
        if (MemberLookup.missingVotes(view) > 0) {
            return new Remedy();
        }
        String id = node.name();
        String caughtUp = "caught-up=" + id;
        String replace = node.isVoter() ? "member replace " + id + " " + id : "member remove " + id;
        if (MemberLookup.onEmptyDisk(view, node) != null) {
            return REMEDY.next("mount its old disk, or:", replace);
        }
        if (answersLeader(node)) {
            return REMEDY.line("It still answers the leader.")
                    .thenWait("check your network path to it", caughtUp);
        }
        NodeView learner = spareLearner(id);
        if (node.isVoter() && learner != null) {
            return REMEDY.next(
                    "let " + learner.name() + " take its place:",
                    "member replace " + id + " " + learner.name());
        }
        Remedy start = REMEDY.thenWait("start raftd on that host", caughtUp);
        Long silent = silentMs.apply(node);
        return silent != null && silent < RESTART_MS
                ? start
                : start.line("if its disk is lost:", replace);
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

    private Remedy cutOff(NodeView node) {
        return REMEDY.next("check the network between " + node.name() + " and " + view.leader())
                .line("then:", "-e " + node.address() + " health --local")
                .line("before you stop another voter:", "member can-stop ID");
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

    private Remedy stateSize(@Nullable NodeView node) {
        if (node == null && view.members().stream().anyMatch(ProblemAdvice::hasLeakedLeases)) {
            return REMEDY.line(
                            "Leases without keys take much of it. A program may be leaking them.")
                    .run("leases")
                    .line("then:", "leases revoke --empty");
        }
        return node == null
                ? REMEDY.next("delete keys, or give all nodes more heap or a larger --max-state")
                : REMEDY.line("A snapshot or a restore may need that copy.")
                        .next("restart " + node.name() + " with a larger -Xmx in RAFTD_JAVA_OPTS");
    }

    private Remedy lowDisk(NodeView node) {
        String free = "free space on " + MemberLookup.host(node);
        if (!node.equals(view.leaderNode())) {
            return REMEDY.next(free);
        }
        String risk = "It is the leader: when its disk is full, ";
        String successor = successor();
        if (successor == null) {
            return REMEDY.line(risk + "writes fail.").next(free);
        }
        risk += "writes fail until it hands over.";
        return dashboard
                ? REMEDY.line(risk)
                        .next("press T to hand leadership to " + successor + ", then " + free)
                : REMEDY.line(risk).run("leader transfer " + successor).line("then: " + free);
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

    Remedy noSpare() {
        List<NodeView> usable = view.usableVoters();
        List<String> failed = MemberLookup.voters(view, node -> !usable.contains(node));
        String until = Phrases.or(failed) + " is back";
        if (MemberLookup.missingVoters(view).isEmpty()) {
            until = Phrases.or(failed) + " works again";
        } else if (spareLearner(failed.get(0)) != null) {
            until = (usable.size() == 2 ? "a third" : "another") + " voter is up";
        }
        return REMEDY.next("do not stop " + Phrases.or(MemberLookup.voters(view, usable::contains))
                + " until " + until);
    }

    /** Returns the error of each address, followed by the advice. */
    Remedy noAnswer() {
        Remedy errors = new Remedy();
        for (NodeView node : view.nodes()) {
            errors = errors.line(node.address() + "  " + node.error());
        }
        Remedy remedy = errors.next("check the VPN, the network and the addresses (raftctl -e)");
        return view.nodes().stream()
                .min(Comparator.comparingLong(
                        node -> Objects.requireNonNullElse(silentMs.apply(node), Long.MAX_VALUE)))
                .map(node -> remedy.next(
                        "log in to a node and run:", "-e " + node.address() + " health --local"))
                .orElse(remedy);
    }
}
