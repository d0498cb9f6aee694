package io.raftctl.doctor;

import io.raftctl.cluster.ClusterProblem;
import io.raftctl.cluster.ClusterProblems;
import io.raftctl.cluster.MemberLookup;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.DiskHeadroom;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.NodeView.Progress;
import io.raftd.client.view.Quorum;
import io.raftd.client.view.Reason;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts each problem found by {@code raftctl health} into a finding of {@code raftctl doctor},
 * with evidence and a suggested command.
 *
 * <p>{@link DigestCheck} and {@link DivergenceCheck} handle diverged replicas.
 * {@link NonMemberCheck} handles nodes of other clusters, and {@link ConnectionCheck} broken links.
 */
final class HealthCheck implements DoctorCheck {
    private static final Set<Reason.Code> HANDLED_ELSEWHERE =
            Set.of(Reason.Code.DIVERGED, Reason.Code.OTHER_CLUSTER, Reason.Code.NO_CONNECTION);

    @Override
    public List<Finding> examine(ClusterFacts facts) {
        return facts.now().reasons().stream()
                .filter(reason -> !HANDLED_ELSEWHERE.contains(reason.code()))
                .map(reason -> finding(facts, reason))
                .toList();
    }

    private static Finding finding(ClusterFacts facts, Reason reason) {
        ClusterView view = facts.now();
        ClusterProblem problem = ClusterProblems.explain(view, reason);
        NodeView node = MemberLookup.subject(view, reason);
        boolean unreachable = node != null && !node.isReachable();
        // The code NO_QUORUM stands just before the message, which need not repeat it.
        String message = reason.code() == Reason.Code.NO_QUORUM
                ? Objects.requireNonNull(view.quorum()).outage()
                : reason.message();
        Finding finding = Finding.of(
                        FindingCode.valueOf(reason.code().name()),
                        Stream.ofNullable(reason.node()).toList(),
                        unreachable ? problem.message() : message,
                        command(reason, problem))
                .advising(problem.steps());
        return switch (reason.code()) {
            case NO_QUORUM -> noQuorum(view, finding);
            case NO_LEADER -> noLeader(view, finding);
            case WRITES_STALLED ->
                finding.advising(List.of(Step.note("The other findings name the causes.")));
            case NOT_SERVING -> finding.with("leader", String.valueOf(view.leader()));
            default -> node == null ? finding : withEvidence(facts, node, finding);
        };
    }

    /**
     * Returns the raftctl command to suggest. The JSON output has this command under the key
     * {@code next}, and scripts may run the command.
     */
    private static Step command(Reason reason, ClusterProblem problem) {
        List<String> first = Steps.firstCommand(problem.steps());
        List<String> words =
                first.isEmpty() ? List.of("wait", "caught-up=" + reason.node()) : first;
        return switch (reason.code()) {
            case NOT_FORMED, STATE_SIZE, WRITES_STALLED, HISTORY_SHORT, SNAPSHOT_DAMAGED ->
                Step.run("status", "-o", "wide");
            case WRITES_REFUSED -> Step.run("log", "stats");
            case LOW_DISK -> Step.run("log", "stats", "--node", String.valueOf(reason.node()));
            default ->
                words.get(0).equals("wait") ? Step.run(words, "--timeout", "10m") : Step.run(words);
        };
    }

    private static Finding noQuorum(ClusterView view, Finding finding) {
        Quorum quorum = Objects.requireNonNull(view.quorum());
        return finding.advising(Stream.concat(
                                finding.steps().stream(), ClusterProblems.notes(view).stream())
                        .toList())
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("reachable", quorum.reachable())
                .with("missing", MemberLookup.missingVoters(view));
    }

    /**
     * Explains why there is no leader. A node that has lost log entries is "rebuilding", and cannot
     * vote until a leader has resent those entries. If too many voters are rebuilding, no election
     * can succeed.
     */
    private static Finding noLeader(ClusterView view, Finding finding) {
        int votes = MemberLookup.missingVotes(view);
        if (votes == 0) {
            return finding;
        }
        Quorum quorum = Objects.requireNonNull(view.quorum());
        List<String> rebuilding = MemberLookup.voters(view, NodeView::isRebuilding);
        String message = "no leader can be elected: " + (quorum.needed() - votes) + " of "
                + quorum.voters() + " voters can vote, " + quorum.needed() + " needed";
        List<Step> advice = new ArrayList<>(finding.steps());
        advice.add(Step.note(
                "The last resort is 'recover survey', 'recover plan' and 'recover apply'."));
        return Finding.of(
                        FindingCode.NO_LEADER,
                        List.of(),
                        message,
                        Step.run("recover", "survey", "--help"))
                .advising(advice)
                .explained(Phrases.and(rebuilding)
                        + " cannot vote until a leader resends the lost log.")
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("rebuilding", rebuilding)
                .with("missing", MemberLookup.missingVoters(view));
    }

    private static Finding withEvidence(ClusterFacts facts, NodeView node, Finding finding) {
        Status status = node.status();
        if (status == null) {
            return finding.with("address", node.address())
                    .with("voter", node.isVoter())
                    .with("unreachableFrom", ConnectionCheck.unconnectedTo(facts, node.name()));
        }
        return switch (finding.code()) {
            case CUT_OFF ->
                withContact(
                        finding.with("leader", String.valueOf(facts.now().leader())),
                        node.progress());
            case LAGGING -> withLag(finding.with("maxLagEntries", facts.maxLag()), node.progress());
            case STALLED ->
                withLag(finding, node.progress())
                        .with("elapsedMs", facts.now().pace(node).getStalledMs());
            case DISK_STALLED -> finding.with("stalledMs", status.getDiskStalledMs());
            case ALARM -> withDisk(finding.with("alarms", status.getAlarmsList()), status);
            case LOW_DISK ->
                withDisk(finding, status)
                        .with("wantedBytes", DiskHeadroom.of(status).neededBytes());
            default -> finding;
        };
    }

    private static Finding withContact(Finding finding, @Nullable Progress progress) {
        return progress == null || progress.lastContactMs() == null
                ? finding
                : finding.with("lastContactMs", progress.lastContactMs());
    }

    private static Finding withLag(Finding finding, @Nullable Progress progress) {
        return progress == null
                ? finding
                : finding.with("lagEntries", progress.lagEntries())
                        .with("matchIndex", progress.matchIndex());
    }

    private static Finding withDisk(Finding finding, Status status) {
        return finding.with("diskFreeBytes", status.getDiskFreeBytes())
                .with("logBytes", status.getLogBytes());
    }
}
