package io.raftctl.doctor;

import io.raftctl.doctor.ClusterFacts.Answer;
import io.raftd.client.view.ClusterView.Alarm;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.NodeView.Progress;
import io.raftd.client.view.Quorum;
import io.raftd.client.view.Reason;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts each problem found by {@code raftctl health} into a finding of {@code raftctl doctor},
 * with evidence and a suggested command.
 *
 * <p>{@link DigestCheck} and {@link DivergenceCheck} handle diverged replicas.
 * {@link NonMemberCheck} handles nodes of other clusters.
 */
final class HealthCheck implements DoctorCheck {
    private static final Set<Reason.Code> HANDLED_ELSEWHERE =
            Set.of(Reason.Code.DIVERGED, Reason.Code.OTHER_CLUSTER);

    @Override
    public List<Finding> examine(ClusterFacts facts) {
        return facts.now().reasons().stream()
                .filter(reason -> !HANDLED_ELSEWHERE.contains(reason.code()))
                .map(reason -> finding(facts, reason))
                .toList();
    }

    private static Finding finding(ClusterFacts facts, Reason reason) {
        return switch (reason.code()) {
            case NOT_FORMED -> of(FindingCode.NOT_FORMED, reason, "status -o wide");
            case NO_QUORUM -> noQuorum(facts, reason);
            case NO_LEADER -> noLeader(facts, reason);
            case WRITES_REFUSED -> of(FindingCode.WRITES_REFUSED, reason, "log stats");
            case NOT_SERVING ->
                of(FindingCode.NOT_SERVING, reason, "elections history --since 10m")
                        .with("leader", String.valueOf(facts.now().leader()));
            case UNREACHABLE -> unreachable(facts, reason);
            case CUT_OFF -> cutOff(facts, reason);
            case LAGGING -> lagging(facts, reason);
            case REBUILDING -> of(FindingCode.REBUILDING, reason, untilCaughtUp(reason.node()));
            case ALARM -> alarm(facts, reason);
            case STATE_SIZE -> of(FindingCode.STATE_SIZE, reason, "status -o wide");
            case DIVERGED, OTHER_CLUSTER ->
                throw new IllegalArgumentException("left to another check");
        };
    }

    private static Finding of(FindingCode code, Reason reason, String next) {
        List<String> nodes = reason.node() == null ? List.of() : List.of(reason.node());
        return Finding.of(code, nodes, reason.message(), next);
    }

    /**
     * Explains why there is no leader. A node that has lost log entries is "rebuilding", and cannot
     * vote until a leader has resent them. If too many voters are rebuilding, no election can
     * succeed.
     */
    private static Finding noLeader(ClusterFacts facts, Reason reason) {
        List<NodeView> rebuilding = facts.now().nodes().stream()
                .filter(node -> node.isVoter() && node.isRebuilding())
                .toList();
        Quorum quorum = facts.now().quorum();
        if (quorum != null && quorum.reachable() - rebuilding.size() < quorum.needed()) {
            return noneCanBeElected(facts, quorum, names(rebuilding));
        }
        String events = "events --since 5m --type election_timeout,prevote,vote";
        return of(FindingCode.NO_LEADER, reason, AddressCheck.next(facts, events));
    }

    private static Finding noneCanBeElected(
            ClusterFacts facts, Quorum quorum, List<String> rebuilding) {
        int able = quorum.reachable() - rebuilding.size();
        List<String> missing = missing(facts);
        String message = "no leader can be elected: " + able + " of " + quorum.voters()
                + " voters can vote, " + quorum.needed() + " needed. "
                + String.join(", ", rebuilding) + " can't before a leader has given the log back. "
                + (missing.isEmpty()
                        ? ""
                        : "Start " + String.join(", ", missing) + "; if that is lost for good, ")
                + "'recover survey', 'recover plan' and 'recover apply' make a new cluster of what"
                + " is left";
        return Finding.of(FindingCode.NO_LEADER, List.of(), message, "recover survey --help")
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("rebuilding", rebuilding)
                .with("missing", missing);
    }

    private static List<String> missing(ClusterFacts facts) {
        return names(facts.now().nodes().stream()
                .filter(node -> node.isVoter() && !node.isReachable())
                .toList());
    }

    private static List<String> names(List<NodeView> nodes) {
        return nodes.stream().map(NodeView::name).toList();
    }

    private static Finding noQuorum(ClusterFacts facts, Reason reason) {
        Quorum quorum = Objects.requireNonNull(facts.now().quorum());
        return of(
                        FindingCode.NO_QUORUM,
                        reason,
                        AddressCheck.next(facts, "wait leader --timeout 10m"))
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("reachable", quorum.reachable())
                .with("missing", missing(facts));
    }

    private static Finding unreachable(ClusterFacts facts, Reason reason) {
        NodeView node = member(facts, reason.node(), false);
        String back = untilCaughtUp(reason.node());
        if (node == null) {
            return of(FindingCode.UNREACHABLE, reason, back);
        }
        Answer wiped = facts.onAnotherDisk(node);
        String next = wiped == null
                ? AddressCheck.next(facts, node, back)
                : NonMemberCheck.replacing(wiped);
        return of(FindingCode.UNREACHABLE, reason, next)
                .with("address", node.address())
                .with("voter", node.isVoter())
                .with("unreachableFrom", ConnectionCheck.unconnectedTo(facts, node.name()));
    }

    private static Finding cutOff(ClusterFacts facts, Reason reason) {
        NodeView node = member(facts, reason.node(), true);
        String ask = "-e " + (node == null ? "" : node.address()) + " health --local";
        String next = node == null ? ask : AddressCheck.next(facts, node, ask);
        Finding finding = of(FindingCode.CUT_OFF, reason, next)
                .with("leader", String.valueOf(facts.now().leader()));
        Progress progress = node == null ? null : node.progress();
        return progress == null || progress.lastContactMs() == null
                ? finding
                : finding.with("lastContactMs", progress.lastContactMs());
    }

    private static Finding lagging(ClusterFacts facts, Reason reason) {
        NodeView node = member(facts, reason.node(), true);
        Finding finding = of(FindingCode.LAGGING, reason, untilCaughtUp(reason.node()))
                .with("maxLagEntries", facts.maxLag());
        Progress progress = node == null ? null : node.progress();
        return progress == null
                ? finding
                : finding.with("lagEntries", progress.lagEntries())
                        .with("matchIndex", progress.matchIndex());
    }

    private static Finding alarm(ClusterFacts facts, Reason reason) {
        NodeView node = member(facts, reason.node(), true);
        Status status = node == null ? null : node.status();
        Finding finding = of(FindingCode.ALARM, reason, "log stats --node " + reason.node())
                .with(
                        "alarms",
                        facts.now().alarms().stream()
                                .filter(alarm -> alarm.node().equals(reason.node()))
                                .map(Alarm::code)
                                .toList());
        return status == null
                ? finding
                : finding.with("diskFreeBytes", status.getDiskFreeBytes())
                        .with("logBytes", status.getLogBytes());
    }

    private static @Nullable NodeView member(
            ClusterFacts facts, @Nullable String id, boolean answers) {
        return facts.now().members().stream()
                .filter(node -> node.name().equals(id) && node.isReachable() == answers)
                .findFirst()
                .orElse(null);
    }

    private static String untilCaughtUp(@Nullable String node) {
        return "wait caught-up=" + node + " --timeout 10m";
    }
}
