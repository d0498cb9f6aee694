package io.raftctl.health.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.DiskUsage;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the output and exit codes of {@code raftctl health} against a fake cluster. */
class HealthCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private void change(String id, UnaryOperator<Status.Builder> change) {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Status.Builder status = node.status();
            return Answer.of(Response.newBuilder()
                    .setStatus(node.id().equals(id) ? change.apply(status) : status));
        });
    }

    @Test
    void healthyClusterExitsWith0() {
        Result result = cluster.cli().run("health");
        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .isEqualTo("healthy: leader n1, term 7; 3 of 3 voters up, can lose 1\n");
        assertThat(cluster.cli().run("health", "-o", "json").out())
                .isEqualTo("{\"schema\":1,\"health\":\"healthy\",\"reasons\":[],\"quorum\":"
                        + "{\"voters\":3,\"needed\":2,\"reachable\":3,\"canLose\":1},"
                        + "\"notes\":[]}\n");
    }

    @Test
    void degradedWhenMemberIsDown() {
        cluster.node(2).close();
        Result result = cluster.cli().run("health");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.out())
                .startsWith("degraded: leader n1, term 7; 2 of 3 voters up, can lose none");
        assertThat(result.out()).contains("\nn2 is unreachable: ");
    }

    @Test
    void unavailableWithoutQuorum() {
        cluster.node(2).close();
        cluster.node(3).close();
        Result result = cluster.cli().run("health", "-o", "json");
        assertThat(result.exit()).isEqualTo(4);
        assertThat(result.json().get("health").getAsString()).isEqualTo("unavailable");
        assertThat(result.out()).contains("\"code\":\"no_quorum\",\"node\":null");
    }

    @Test
    void unavailableWhenLeaderServesNoReads() {
        cluster.expectTimeouts();
        cluster.on(
                OpCase.BARRIER,
                (node, request, body) -> Answer.failed(ErrorCode.NO_QUORUM, "no quorum confirmed"));
        Result result = cluster.cli().run("health");
        assertThat(result.exit()).isEqualTo(4);
        assertThat(result.out()).contains("Linearizable reads fail");
    }

    private void stateOf(int mib, int twiceMib) {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .setStateSize((long) mib << 20)
                                .setStateLimit(100 << 20)
                                .setStateTwice((long) twiceMib << 20))));
    }

    @Test
    void advisesOnLeakedLeasesAndOnSettingsThatDoNotFit() {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            var status = node.status()
                    .setStateSize(90 << 20)
                    .setStateLimit(100 << 20)
                    .setStateTwice(100 << 20);
            status.getCoordinationBuilder().setKeys(1000).setLeases(400_000);
            status.addMemoryWarningsBuilder().setProblem("too little heap").setNext("raise it");
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        assertThat(cluster.cli().run("doctor").out())
                .contains(
                        "  if no program needs them: raftctl",
                        "leases revoke --empty",
                        "too little heap",
                        "next: raise it");
    }

    @Test
    void warnsWhenStateNearsItsLimit() {
        stateOf(79, 100);
        assertThat(cluster.cli().run("health").exit()).isZero();
        stateOf(80, 100);
        Result near = cluster.cli().run("health");
        assertThat(near.exit()).isEqualTo(5);
        assertThat(near.out()).contains("\nThe state uses 80 of 100 MiB (80%); at 100%");
        assertThat(cluster.cli().run("health", "--local").exit()).isEqualTo(5);
        assertThat(cluster.cli().run("wait", "healthy").exit()).isZero();
        stateOf(50, 49);
        assertThat(cluster.cli().run("health").out())
                .contains("\nThe heap of n2 is too small for a second copy of the state");
    }

    @Test
    void degradedWhenLagExceedsMaxLag() {
        change("n1", status -> {
            status.getPeersBuilder(1)
                    .setMatchIndex(100)
                    .getPaceBuilder()
                    .setLagMs(10)
                    .setLimitMs(2000);
            return status;
        });
        assertThat(cluster.cli().run("health").exit()).isZero();
        assertThat(cluster.cli().run("health", "--max-lag", "20").exit()).isZero();
        Result result = cluster.cli().run("health", "--max-lag", "19");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.out()).contains("n3 is 20 entries behind the leader; the limit is 19");
    }

    @Test
    void divergenceExitsWith9() {
        change("n3", status -> status.setStateDigest(1));
        Result result = cluster.cli().run("health");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.out()).contains("n1 and n3 have different data at index 100");
    }

    @Test
    void localChecksOnlyTheAddressedNode() {
        cluster.node(2).close();
        cluster.node(3).close();
        String n1 = cluster.node(1).address();
        assertThat(cluster.cli().run("health", "--local", "-e", n1).exit()).isZero();
        change("n1", Status.Builder::clearLeader);
        Result result = cluster.cli().run("health", "--local", "-e", n1);
        assertThat(result.exit()).isEqualTo(4);
        assertThat(result.out()).contains("n1 has no leader");
        change("n1", status -> status.addAlarms("NO_SPACE"));
        assertThat(cluster.cli().run("health", "--local", "-e", n1).exit()).isEqualTo(5);
    }

    @Test
    void nagiosModePrintsOneLineAndUsesNagiosExitCodes() {
        Result ok = cluster.cli().run("health", "--nagios");
        assertThat(ok.exit()).isZero();
        assertThat(ok.out())
                .isEqualTo("RAFTD OK - healthy | voters=3 reachable=3 needed=2 lag=0\n");
        cluster.node(3).close();
        Result warning = cluster.cli().run("health", "--nagios");
        assertThat(warning.exit()).isEqualTo(1);
        assertThat(warning.out()).startsWith("RAFTD WARNING - degraded: n3 is unreachable: ");
        assertThat(warning.out().lines()).hasSize(1);
        cluster.node(2).close();
        assertThat(cluster.cli().run("health", "--nagios").exit()).isEqualTo(2);
        cluster.node(1).close();
        Result unknown = cluster.cli().run("health", "--nagios", "--timeout", "500ms");
        assertThat(unknown.exit()).isEqualTo(3);
        assertThat(unknown.out())
                .isEqualTo("RAFTD UNKNOWN - no node answers;"
                        + " raftd is not running at these addresses\n");
    }

    @Test
    void nagiosModeReportsFailuresAsUnknown() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.failed(ErrorCode.FAILED, "no status today"));
        Result result = cluster.cli().run("health", "--nagios", "--local");
        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.out()).startsWith("RAFTD UNKNOWN - ").contains("no status today");
    }

    @Test
    void exitsWith3WhenNoNodeAnswers() {
        String endpoints = cluster.endpoints();
        cluster.close();
        assertThat(new Cli()
                        .run("health", "-e", endpoints, "--timeout", "500ms")
                        .exit())
                .isEqualTo(3);
    }

    @Test
    void rejectsInvalidMaxLag() {
        assertThat(cluster.cli().run("health", "--max-lag", "many").exit()).isEqualTo(2);
        Result negative = cluster.cli().run("health", "--max-lag", "-1");
        assertThat(negative.exit()).isEqualTo(2);
        assertThat(negative.err()).contains("--max-lag -1 is negative");
    }

    @Test
    void nagiosModeReportsFailuresAsJsonOnRequest() {
        cluster.close();
        Result result = cluster.cli().run("health", "--nagios", "-o", "json");
        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.json().get("error").getAsString()).isEqualTo("UNREACHABLE");
    }

    @Test
    void lowDiskDegradesHealthButDoesNotBlockWait() {
        change(
                "n1",
                status -> status.setDiskFreeBytes(0)
                        .setDiskUsage(DiskUsage.newBuilder().setNeededBytes(512 << 20)));
        Result result = cluster.cli().run("health", "-o", "json");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.out())
                .contains("low_disk", "n1 has 0 B of disk space left, but needs 512 MiB");
        assertThat(cluster.cli().run("health", "--local").exit()).isEqualTo(5);
        assertThat(cluster.cli().run("wait", "healthy").exit()).isZero();
    }

    @Test
    void findsAHungDiskByThePace() {
        change("n1", status -> {
            status.getPeersBuilder(1).setMatchIndex(100).getPaceBuilder().setStalledMs(2000);
            return status;
        });
        Result health = cluster.cli().run("health");
        assertThat(health.out())
                .contains(
                        "can lose none",
                        "n3 answers the leader, but has not stored any entries for");
        assertThat(cluster.cli().run("member", "can-stop", "n2").exit()).isEqualTo(6);
    }

    @Test
    void followerThatKeepsUpInTimeMayLackManyEntries() {
        change("n1", status -> {
            status.setLastIndex(50_000)
                    .getPeersBuilderList()
                    .forEach(peer -> peer.getPaceBuilder().setLagMs(300).setLimitMs(2000));
            return status;
        });
        assertThat(cluster.cli().run("health").exit()).isZero();
        assertThat(cluster.cli().run("member", "can-stop", "n2").exit()).isZero();
        assertThat(cluster.cli().run("health", "--max-lag", "10000").exit()).isEqualTo(5);
    }
}
