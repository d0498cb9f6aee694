package io.raftctl.cluster;

import io.raftctl.output.Tone;
import io.raftd.client.Contact.Obstacle;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Reason;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;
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

    List<String> of(Reason reason) {
        NodeView node = MemberLookup.subject(view, reason);
        return switch (reason.code()) {
            case NOT_FORMED -> notFormed();
            case NO_QUORUM, NO_LEADER -> unlessMoved(view.members(), noLeader());
            case WRITES_REFUSED -> next("free disk space there, then: raftctl wait healthy");
            case NOT_SERVING -> next("raftctl elections history --since 10m");
            case UNREACHABLE ->
                node == null ? List.of() : unlessMoved(List.of(node), unreachable(node));
            case CUT_OFF -> node == null ? List.of() : unlessMoved(List.of(node), cutOff(node));
            case LAGGING, REBUILDING -> next("raftctl wait caught-up=" + reason.node());
            case ALARM,
                    CERTIFICATE_EXPIRES,
                    CERTIFICATE_UNUSABLE,
                    ACCEPTS_PLAIN,
                    CERTIFICATE_CONSTRAINT,
                    RELOAD_FAILED,
                    RULE_MATCHES_NOTHING -> List.of();
            case DIVERGED -> next("raftctl log compare");
            case BACKUP_OVERDUE ->
                List.of(
                        "next: find the cause: systemctl status raftd-backup.timer raftd-backup",
                        "to make a backup now: raftctl snapshot save backups/");
            case STATE_SIZE -> stateSize(reason, node);
            case HISTORY_SHORT ->
                List.of(
                        "next: give all nodes more heap or a larger --max-state",
                        "a history above 64 MiB also needs: raftctl feature-level raise");
            case OTHER_CLUSTER -> next("stop that node, or remove its address from your endpoints");
            case LOW_DISK -> node == null ? List.of() : lowDisk(node);
        };
    }

    /**
     * If one of the members has moved, returns the advice to update that member's address.
     * Otherwise returns {@code advice}.
     */
    private List<String> unlessMoved(List<NodeView> members, List<String> advice) {
        for (NodeView member : members) {
            String address = MemberLookup.newAddress(view, member);
            if (address != null) {
                return next("raftctl member update " + member.name() + " " + address);
            }
        }
        return advice;
    }

    private List<String> notFormed() {
        List<String> adds = view.nodes().stream()
                .filter(node ->
                        node.status() != null && node.status().getState().equals("waiting"))
                .map(node -> "next: raftctl -e CLUSTER member add " + ShellWord.of(node.name())
                        + " " + ShellWord.of(node.address()))
                .toList();
        if (adds.isEmpty()) {
            return next("start every node of the --bootstrap list, then: raftctl wait leader");
        }
        return Stream.concat(
                        Stream.of("It waits to be added. CLUSTER is the address of any member."),
                        adds.stream())
                .toList();
    }

    private List<String> noLeader() {
        int votes = MemberLookup.missingVotes(view);
        if (votes == 0) {
            return List.of(
                    "If this lasts, check the network between the voters.",
                    "next: raftctl events --since 5m --type election_timeout,prevote,vote");
        }
        List<String> stopped = MemberLookup.voters(
                view, node -> !node.isReachable() && MemberLookup.onEmptyDisk(view, node) == null);
        if (stopped.size() < votes && !MemberLookup.reportsNoLeader(view)) {
            return next("raftctl status");
        }
        if (stopped.size() < votes) {
            return List.of(
                    "Too few voters still have their logs to elect a leader.",
                    "next: if the logs are lost for good: raftctl recover survey --help");
        }
        String nodes = stopped.size() == votes
                ? Phrases.and(stopped)
                : votes == 1
                        ? Phrases.or(stopped) + " (one is enough)"
                        : "any " + votes + " of " + Phrases.and(stopped);
        return next("start raftd on " + nodes + ", then: raftctl wait leader");
    }

    private List<String> unreachable(NodeView node) {
        if (node.contact().obstacle() == Obstacle.DENIAL) {
            return next("compare its certificate with yours: raftctl tls show " + node.address());
        }
        if (node.witness() != null) {
            return next("check your network path to it, or upgrade " + node.witness()
                    + " so that it relays");
        }
        if (MemberLookup.missingVotes(view) > 0) {
            return List.of();
        }
        String id = node.name();
        String wait = ", then: raftctl wait caught-up=" + id;
        String replace = node.isVoter()
                ? "raftctl member replace " + id + " " + id
                : "raftctl member remove " + id;
        if (MemberLookup.onEmptyDisk(view, node) != null) {
            return next("mount its old disk, or: " + replace);
        }
        if (answersLeader(node)) {
            return List.of(
                    "It still answers the leader.", "next: check your network path to it" + wait);
        }
        NodeView learner = spareLearner(id);
        if (node.isVoter() && learner != null) {
            return next("let " + learner.name() + " take its place: raftctl member replace " + id
                    + " " + learner.name());
        }
        String start = "next: start raftd on that host" + wait;
        Long silent = silentMs.apply(node);
        return silent != null && silent < RESTART_MS
                ? List.of(start)
                : List.of(start, "if its disk is lost: " + replace);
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

    private List<String> cutOff(NodeView node) {
        return List.of(
                "next: check the network between " + node.name() + " and " + view.leader(),
                "then: raftctl -e " + node.address() + " health --local",
                "before you stop another voter: raftctl member can-stop ID");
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

    private List<String> stateSize(Reason reason, @Nullable NodeView node) {
        if (node != null && node.status() != null) {
            for (Status.Warning warning : node.status().getMemoryWarningsList()) {
                if (warning.getProblem().equals(reason.message())) {
                    return next(warning.getNext());
                }
            }
        }
        if (node == null && view.members().stream().anyMatch(ProblemAdvice::hasLeakedLeases)) {
            return List.of(
                    "Leases without keys take much of it. A program may be leaking them.",
                    "next: raftctl leases",
                    "then: raftctl leases revoke --empty");
        }
        return node == null
                ? next("delete keys, or give all nodes more heap or a larger --max-state")
                : List.of(
                        "A snapshot or a restore may need that copy.",
                        "next: restart " + node.name() + " with a larger -Xmx in RAFTD_JAVA_OPTS");
    }

    private List<String> lowDisk(NodeView node) {
        String free = "free space on " + MemberLookup.host(node);
        if (!node.equals(view.leaderNode())) {
            return next(free);
        }
        String risk = "It is the leader: when its disk is full, ";
        String successor = successor();
        if (successor == null) {
            return List.of(risk + "writes fail.", "next: " + free);
        }
        risk += "writes fail until it hands over.";
        return dashboard
                ? List.of(
                        risk, "next: press T to hand leadership to " + successor + ", then " + free)
                : List.of(risk, "next: raftctl leader transfer " + successor, "then: " + free);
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

    List<String> noSpare() {
        List<NodeView> usable = view.usableVoters();
        List<String> failed = MemberLookup.voters(view, node -> !usable.contains(node));
        String until = Phrases.or(failed) + " is back";
        if (MemberLookup.missingVoters(view).isEmpty()) {
            until = Phrases.or(failed) + " works again";
        } else if (spareLearner(failed.get(0)) != null) {
            until = (usable.size() == 2 ? "a third" : "another") + " voter is up";
        }
        return next("do not stop " + Phrases.or(MemberLookup.voters(view, usable::contains))
                + " until " + until);
    }

    /** Returns the error of each address, followed by the advice. */
    List<String> noAnswer() {
        List<String> lines = new ArrayList<>();
        view.nodes().forEach(node -> lines.add(node.address() + "  " + node.error()));
        lines.add("next: check the VPN, the network and the addresses (raftctl -e)");
        view.nodes().stream()
                .min(Comparator.comparingLong(
                        node -> Objects.requireNonNullElse(silentMs.apply(node), Long.MAX_VALUE)))
                .ifPresent(node -> lines.add("next: log in to a node and run: raftctl -e "
                        + node.address() + " health --local"));
        return lines;
    }

    private static List<String> next(String step) {
        return List.of("next: " + step);
    }
}
