package io.raftctl.doctor;

import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftctl.diagnosis.Findings;
import io.raftctl.diagnosis.MemberLookup;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.DiskHeadroom;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.NodeView.Progress;
import io.raftd.client.view.Quorum;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds evidence to the findings of {@code raftctl health}. Other checks know more about diverged
 * replicas and nodes of other clusters.
 */
final class HealthCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        return new Findings(facts.now())
                .ofReasons().stream()
                        .filter(finding -> finding.code() != FindingCode.DIVERGED
                                && finding.code() != FindingCode.OTHER_CLUSTER)
                        .map(finding -> detailed(facts, finding))
                        .toList();
    }

    private static Finding detailed(ClusterFacts facts, Finding finding) {
        ClusterView view = facts.now();
        return switch (finding.code()) {
            case NO_QUORUM -> noQuorum(view, finding);
            case NO_LEADER -> noLeader(view, finding);
            case WRITES_STALLED ->
                finding.advising(List.of(Step.note("The other findings name the causes.")));
            case NOT_SERVING -> finding.with("leader", String.valueOf(view.leader()));
            default ->
                view.nodes().stream()
                        .filter(node -> finding.nodes().contains(node.name())
                                && node.isReachable()
                                        != (finding.code() == FindingCode.UNREACHABLE))
                        .findFirst()
                        .map(node -> withEvidence(facts, node, finding))
                        .orElse(finding);
        };
    }

    private static Finding noQuorum(ClusterView view, Finding finding) {
        Quorum quorum = Objects.requireNonNull(view.quorum());
        // The code stands just before the message, which need not repeat it.
        return Finding.of(finding.code(), finding.nodes(), quorum.outage(), finding.next())
                .briefly(finding.brief())
                .advising(
                        Stream.concat(finding.steps().stream(), new Findings(view).notes().stream())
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
            case BUSY ->
                status.getBusyMs() == 0
                        ? finding
                        : finding.with("index", status.getAppliedIndex() + 1)
                                .with("elapsedMs", status.getBusyMs());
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
