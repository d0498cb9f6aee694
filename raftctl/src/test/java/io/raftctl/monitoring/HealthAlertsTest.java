package io.raftctl.monitoring;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.dashboard.RecordedStatus;
import io.raftd.metrics.DurationBuckets;
import io.raftd.metrics.RequestMeter;
import io.raftd.monitoring.MonitoringPages;
import io.raftd.monitoring.NodeSample;
import io.raftd.monitoring.NodeSampler;
import io.raftd.monitoring.NodeTotals;
import io.raftd.node.Checkpoint;
import io.raftd.node.NodeCondition;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that each reason of {@code raftctl health} makes a shipped alert fire. The same made-up
 * statuses go to the code of {@code health}, and through the daemon's metrics to promtool.
 */
@Tag("slow")
class HealthAlertsTest {
    private static final long GIB = 1L << 30;

    @TempDir
    Path directory;

    /** A change to a healthy cluster, and the alert that it must cause. */
    private record Fault(String alert, Consumer<Nodes> change) {}

    /**
     * A finding that affects the health needs a case here. RaftdDegraded covers whatever a node
     * sees in itself.
     */
    private static List<Fault> faults(FindingCode reason) {
        return switch (reason) {
            case NOT_FORMED ->
                List.of(
                        new Fault("RaftdAllDown", n -> n.up.clear()),
                        new Fault(
                                "RaftdNoLeader",
                                n -> n.leaderless().forEach(Status.Builder::clearCluster)));
            case NO_QUORUM ->
                one("RaftdNoLeader", n -> n.leaderless().subList(1, 3).clear());
            case NO_LEADER -> one("RaftdNoLeader", Nodes::leaderless);
            case WRITES_REFUSED -> one("RaftdWritesRefused", n -> n.leader.addAlarms("NO_SPACE"));
            case NOT_SERVING -> one("RaftdStalled", n -> n.leader.setLastIndex(20_001));
            case UNREACHABLE -> one("RaftdDown", n -> n.up.remove(1));
            case CUT_OFF ->
                one(
                        "RaftdPeerBehind",
                        n -> n.leader
                                .getPeersBuilder(0)
                                .setRecentlyActive(false)
                                .setLastContactMs(60_000));
            case LAGGING ->
                one("RaftdPeerBehind", n -> n.leader.getPeersBuilder(0).setMatchIndex(1));
            case FILES_LOST, DIRECTORY_LOST -> alarm("RaftdFilesLost", reason.name());
            case DISK_STALLED -> alarm("RaftdDiskStalled", reason.name());
            case STALLED ->
                one(
                        "RaftdFollowerStalled",
                        n -> n.leader.getPeersBuilder(0).getPaceBuilder().setStalledMs(9000));
            case WRITES_STALLED ->
                one(
                        "RaftdStalled",
                        n -> n.leader
                                .getPeersBuilderList()
                                .forEach(peer -> peer.getPaceBuilder().setStalledMs(9000)));
            case NO_CONNECTION ->
                one(
                        "RaftdLinkBroken",
                        n -> n.follower
                                .addProblems("n3: timed out")
                                .addBrokenLinksBuilder()
                                .setDisk(n.all.get(2).getDisk())
                                .setAddress(n.all.get(2).getAddress()));
            case BUSY -> one("RaftdDegraded", n -> n.follower.setBusyMs(3000));
            case REBUILDING -> one("RaftdDegraded", n -> n.follower.setState("rebuilding"));
            case DAMAGED -> one("RaftdDegraded", n -> n.follower.setState("damaged"));
            case KEEPS_FAILING ->
                one(
                        "RaftdNodeKeepsFailing",
                        n -> n.leader
                                .addAutopilotTasksBuilder()
                                .setState("held_back")
                                .getNodeBuilder()
                                .setNode("n3"));
            case ALARM -> alarm("RaftdDegraded", "NO_SPACE");
            case DIVERGED ->
                List.of(
                        new Fault("RaftdDiverged", n -> n.follower.addAlarms("DIVERGED")),
                        new Fault("RaftdDiverged", n -> n.follower.setStateDigest(-8)));
            case STATE_SIZE ->
                List.of(
                        new Fault("RaftdStoreFillsUp", n -> n.follower.setStateLimit(120)),
                        new Fault("RaftdStoreFillsUp", n -> n.follower.setStateTwice(99)),
                        new Fault("RaftdWritesRefused", n -> n.follower.setStateLimit(101)));
            case OTHER_CLUSTER ->
                one(
                        "RaftdSeveralClusters",
                        n -> n.follower.setCluster(Uuids.bytes(new UUID(9, 9))));
            case LOW_DISK ->
                one(
                        "RaftdDiskFillsUp",
                        n -> n.follower.getDiskUsageBuilder().setNeededBytes(1L << 60));
            case CERTIFICATE_EXPIRES, CERTIFICATE_UNUSABLE ->
                alarm("RaftdCertificateOrBackup", reason.name());
            case HISTORY_SHORT ->
                one(
                        "RaftdDegraded",
                        n -> n.follower.getCoordinationBuilder().setHistoryShort(true));
            case ACCEPTS_PLAIN,
                    ACCEPTS_ANONYMOUS,
                    RELOAD_FAILED,
                    RULE_MATCHES_NOTHING,
                    SNAPSHOT_DAMAGED -> alarm("RaftdDegraded", reason.name());
            case BACKUP_OVERDUE ->
                one(
                        "RaftdCertificateOrBackup",
                        n -> n.up.forEach(node -> node.setBackupIntervalMs(1000)
                                .setBackupTimeMs(1000)
                                .setWallTimeMs(9000)));
            default -> List.of();
        };
    }

    private static List<Fault> one(String alert, Consumer<Nodes> change) {
        return List.of(new Fault(alert, change));
    }

    private static List<Fault> alarm(String alert, String alarm) {
        return one(alert, n -> n.follower.addAlarms(alarm));
    }

    static Stream<FindingCode> reasons() {
        return Stream.of(FindingCode.values()).filter(code -> !faults(code).isEmpty());
    }

    static Stream<FindingCode> reasonsInStatuses() {
        return reasons().filter(code -> code != FindingCode.NOT_SERVING);
    }

    static Set<String> expectedAlerts() {
        return Stream.of(FindingCode.values())
                .flatMap(reason -> faults(reason).stream())
                .map(Fault::alert)
                .collect(toSet());
    }

    /** No status shows NOT_SERVING. The command finds it by trying a read. */
    @ParameterizedTest
    @MethodSource("reasonsInStatuses")
    void reasonGivesItsFinding(FindingCode reason) {
        for (Fault fault : faults(reason)) {
            Nodes nodes = new Nodes();
            fault.change.accept(nodes);
            assertThat(Assessment.of(nodes.view()).reasons())
                    .extracting(Finding::code)
                    .contains(reason);
            assertThat(Assessment.of(nodes.view()).findings())
                    .extracting(finding -> finding.code().name())
                    .contains(nodes.up.isEmpty() ? "NO_ANSWER" : reason.name());
        }
    }

    @ParameterizedTest
    @MethodSource("reasons")
    @Tag("monitoring")
    void reasonMakesAnAlertFire(FindingCode reason) throws IOException {
        for (Fault fault : faults(reason)) {
            Nodes nodes = new Nodes();
            fault.change.accept(nodes);
            check(nodes, "alertname=\"" + fault.alert + "\"", "[{value: 1}]");
        }
    }

    @Test
    void healthyClusterIsSilent() throws IOException {
        Nodes nodes = new Nodes();
        nodes.follower.setDigestIndex(18_000).setStateDigest(5);
        assertThat(Assessment.of(nodes.view()).reasons()).isEmpty();
        // The free space comes from the machine that runs this test.
        check(nodes, "alertname!=\"RaftdDiskFillsUp\"", "[]");
    }

    @Test
    void busyNodesAreComparedByTheirCheckpoints() throws IOException {
        Nodes nodes = new Nodes();
        nodes.follower.setDigestIndex(18_000).setStateDigest(5);
        nodes.followersCheckpoint = -8;
        check(nodes, "alertname=\"RaftdDiverged\"", "[{value: 1}]");
    }

    @ParameterizedTest
    @CsvSource({
        "6, 20000, 1, [{value: 1}]",
        "5, 20000, 1, []",
        "0, 20000, 1, []",
        "6, 19999, 1, []",
        "6, 20000, 2, []"
    })
    void quietNodesAreComparedAtTheirAppliedIndex(
            long digest, long index, long cluster, String expected) throws IOException {
        Nodes nodes = new Nodes();
        nodes.leader.setAppliedDigest(5);
        nodes.follower
                .setDigestIndex(0)
                .setAppliedDigest(digest)
                .setAppliedIndex(index)
                .setCluster(Uuids.bytes(new UUID(cluster, cluster)));
        check(nodes, "alertname=\"RaftdDiverged\"", expected);
    }

    /** Checks which alerts fire after the nodes have stayed as they are for 15 minutes. */
    private void check(Nodes nodes, String alerts, String expected) throws IOException {
        StringBuilder test = new StringBuilder("""
            tests:
              - interval: 1m
                promql_expr_test:
                  - expr: group(ALERTS{%s,alertstate="firing"})
                    eval_time: 14m
                    exp_samples: %s
                input_series:
            """.formatted(alerts, expected));
        String line = "      - series: '%s'\n        values: %s+0x14\n";
        for (Status.Builder node : nodes.all) {
            String target = "{job=\"raftd\",instance=\"" + node.getNode() + "\"";
            boolean up = nodes.isUp(node);
            test.append(line.formatted("up" + target + "}", up ? 1 : 0));
            if (up) {
                scrape(node.build(), node == nodes.follower ? nodes.followersCheckpoint : 0)
                        .samples()
                        .forEach((series, value) -> {
                            String[] parts = series.split("\\{", 2);
                            String labels = target + (parts.length == 1 ? "}" : "," + parts[1]);
                            test.append(line.formatted(parts[0] + labels, value));
                        });
            }
        }
        for (ScrapeInterval interval : ScrapeInterval.values()) {
            interval.check(test.toString(), directory.resolve(interval + ".yaml"));
        }
    }

    private Scrape scrape(Status status, long checkpointDigest) {
        boolean refuses =
                status.getRole().equals("leader") && status.getAlarmsList().contains("NO_SPACE");
        NodeSample sample = new NodeSample(
                status,
                new NodeCondition(
                        0,
                        true,
                        1,
                        refuses,
                        status.getPeersCount() > 0
                                && status.getPeersList().stream()
                                        .allMatch(peer -> peer.getPace().getStalledMs() > 0)),
                new Checkpoint(16_384, checkpointDigest, 0),
                new NodeTotals(
                        0, 0, new DurationBuckets(), new DurationBuckets(), RequestMeter.perType()),
                false);
        MonitoringPages pages = new MonitoringPages(directory, Thread::new);
        pages.started(new NodeSampler(Runnable::run, () -> sample));
        return new Scrape(pages.build("/metrics", List.of()).body());
    }

    /** The statuses of a healthy cluster of three voters. */
    private static final class Nodes {
        final Status.Builder leader = node(1).setRole("leader");
        final Status.Builder follower = node(2);
        final List<Status.Builder> all = List.of(leader, follower, node(3));
        final List<Status.Builder> up = new ArrayList<>(all);
        long followersCheckpoint;

        Nodes() {
            for (Status.Builder member : all) {
                all.forEach(node -> node.addVotersBuilder()
                        .setNode(member.getNode())
                        .setDisk(member.getDisk())
                        .setAddress(member.getAddress()));
            }
            all.subList(1, 3)
                    .forEach(peer -> leader.addPeersBuilder()
                            .setNode(peer.getNode())
                            .setDisk(peer.getDisk())
                            .setMatchIndex(peer.getLastIndex())
                            .setLastContactMs(10)
                            .setRecentlyActive(true));
        }

        private static Status.Builder node(int number) {
            return Status.newBuilder()
                    .setNode("n" + number)
                    .setAddress("127.0.0.1:700" + number)
                    .setDisk(Uuids.bytes(new UUID(0, number)))
                    .setCluster(Uuids.bytes(new UUID(1, 1)))
                    .setState("member")
                    .setRole("follower")
                    .setLeader("n1")
                    .setTerm(2)
                    .setLastIndex(20_000)
                    .setCommitIndex(20_000)
                    .setAppliedIndex(20_000)
                    .setDigestIndex(19_000)
                    .setStateDigest(-7)
                    .setStateSize(100)
                    .setStateLimit(GIB)
                    .setStateTwice(GIB)
                    .setDiskFreeBytes(GIB);
        }

        boolean isUp(Status.Builder node) {
            return up.stream().anyMatch(other -> other.getNode().equals(node.getNode()));
        }

        List<Status.Builder> leaderless() {
            up.forEach(node -> node.clearLeader().clearPeers().setRole("follower"));
            return up;
        }

        ClusterView view() {
            List<ProbeResult> probeResults = all.stream()
                    .map(node -> isUp(node)
                            ? ProbeResult.answered(
                                    node.getAddress(),
                                    RecordedStatus.complete(node.build()),
                                    new ClockOffset(0, 1))
                            : ProbeResult.of(node.getAddress(), Advice.of("connection refused")))
                    .toList();
            return ClusterView.of(probeResults, 10_000);
        }
    }
}
