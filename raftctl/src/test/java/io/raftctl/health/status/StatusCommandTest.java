package io.raftctl.health.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.Lease;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the table and JSON output of {@code raftctl status} against a fake cluster. */
class StatusCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void tableFits80ColumnsWithOneRowPerNode() {
        Result result = cluster.cli().run("status");
        assertThat(result.exit()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(result.out())
                .startsWith("healthy: leader n1, term 7; 3 of 3 voters up, can lose 1\n");
        assertThat(result.out().lines().filter(line -> line.startsWith("n")))
                .hasSize(3)
                .first()
                .asString()
                .matches("n1 +leader +up +0 +1GiB +127.0.0.1:\\d+");
    }

    @Test
    void noHeadersPrintsOnlyRows() {
        Result result = cluster.cli().run("status", "--no-headers");
        assertThat(result.out().lines()).hasSize(3).allMatch(line -> line.startsWith("n"));
    }

    @Test
    void wideOutputHasMoreColumns() {
        assertThat(cluster.cli().run("status", "-o", "wide").out())
                .contains("74686520-636c-7573-7465-722773206964, commit index 120")
                .containsPattern(" 7 +120 +120 +0ms ")
                .contains("DISK-FREE", "1GiB", "FSYNC-P99", "1.5ms", "000000000000feed");
    }

    @Test
    void jsonHasAllKeysInOrder() {
        JsonObject status = cluster.cli().run("status", "-o", "json").json();
        assertThat(status.keySet())
                .containsExactly(
                        "schema",
                        "time",
                        "clusterId",
                        "health",
                        "reasons",
                        "leader",
                        "term",
                        "configIndex",
                        "joint",
                        "lease",
                        "featureLevel",
                        "maxFeatureLevel",
                        "heldBackBy",
                        "history",
                        "commitIndex",
                        "alarms",
                        "quorum",
                        "zones",
                        "nodes",
                        "joiners",
                        "autopilot",
                        "lastBackupTime");
        assertThat(status.get("quorum"))
                .hasToString("{\"voters\":3,\"needed\":2,\"reachable\":3,\"canLose\":1}");
        JsonObject node = status.getAsJsonArray("nodes").get(0).getAsJsonObject();
        assertThat(String.join(" ", node.keySet()))
                .isEqualTo("id address diskId zone reachable reachableFromLeader askedThrough"
                        + " upAccordingTo error role state voter autopilot"
                        + " term votedFor leader commitIndex appliedIndex firstIndex lastIndex"
                        + " lastTerm matchIndex lagEntries lastContactMs snapshotIndex"
                        + " snapshotTerm transfer logBytes diskFreeBytes forceP99Us opsPerSecond"
                        + " stateDigest digestIndex appliedDigest clockOffsetMs uptimeMs version"
                        + " certificateValidUntil stateBytes"
                        + " maxStateBytes");
        assertThat(node.get("opsPerSecond")).hasToString("12.3");
        assertThat(status.get("time").getAsString())
                .matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z");
    }

    @Test
    void showsDifferingVersionsAndNodesThatWaitToJoin() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .setVersion(node.id().equals("n3") ? "2.1.0" : "2.0.0")
                                .addJoiners(joiner("n4", "the disk of n4.."))
                                .addJoiners(joiner("n2", "a new disk of n2"))
                                .addJoiners(
                                        joiner("n3", "").setDisk(cluster.node(3).disk())))));
        assertThat(cluster.cli().run("status").out())
                .contains("\nversions differ: 2.0.0 on n1 and n2; 2.1.0 on n3\n")
                .endsWith("""

    n2 at n2.example:7001 is waiting to join
      next: start it on an empty directory with a new --id; n2 already runs at %s

    n4 at n4.example:7001 is waiting to join
      next: raftctl member add n4 n4.example:7001
    """.formatted(cluster.node(2).status().getAddress()));
    }

    @Test
    void offersAWaitingNodeFirstAsTheReplacementOfADeadVoter() {
        cluster.node(3).down();
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .clearPeers()
                                .addJoiners(joiner("n4", "the disk of n4..")))));
        assertThat(cluster.cli().run("status").out()).endsWith("""
              next: if n3 is gone for good: raftctl member replace n3 n4 n4.example:7001
                    if n3 will come back: raftctl member add n4 n4.example:7001
            """);
        assertThat(cluster.cli().run("dashboard", "--once").out()).contains("select n3");
        assertThat(cluster.cli().run("status", "-o", "json").out())
                .contains("member add n4")
                .doesNotContain("member replace");
    }

    private static Joiner.Builder joiner(String id, String disk) {
        return Joiner.newBuilder()
                .setNode(id)
                .setDisk(ByteString.copyFromUtf8(disk))
                .setAddress(id + ".example:7001");
    }

    @Test
    void tellsHowToAddAWaitingNodeThatIsAskedAlone() {
        String address = cluster.start("n4").address();
        assertThat(cluster.cli().run("status", "-e", address).out())
                .contains("member add n4 " + address)
                .doesNotContain("--bootstrap", "0B");
    }

    @Test
    void saysWhoseWordItIsWhenNoMemberRelays() {
        Status.Builder follower = cluster.node(2).status();
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder().setStatus(follower)));
        cluster.node(1).close();
        cluster.node(3).close();
        for (String verb : List.of("status", "health", "doctor")) {
            assertThat(cluster.cli().run(verb).out())
                    .startsWith("degraded: leader n1, term 7; 3 of 3 voters up, can lose 1\n")
                    .contains("n1 is up according to n2, but this machine cannot reach it")
                    .doesNotContain("recover", "start raftd", "One more");
        }
        assertThat(cluster.cli().run("member", "can-stop", "n3").err())
                .contains("cannot tell whether n3 can be stopped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "12", "23"})
    void nodeThatRefusesTheConnectionAsBusyIsUp(String crowded) {
        crowded.chars().forEach(digit -> cluster.node(digit - '0').crowd());
        for (String verb : List.of("status", "health", "doctor")) {
            assertThat(cluster.cli().run(verb).out())
                    .startsWith("degraded: leader n1, term 7; 3 of 3 voters up")
                    .contains("is up, but too busy to report its status: too many connections")
                    .doesNotContain("recover", "start raftd", "network");
        }
        assertThat(cluster.cli().run("wait", "leader", "--timeout", "5s").exit())
                .isZero();
        assertThat(cluster.cli().run("member", "can-stop", "n3").err())
                .contains("cannot tell whether n3 can be stopped");
    }

    @Test
    void busyNodesAreNoLostQuorumEvenIfTheOthersKnowNoLeader() {
        Status.Builder follower = cluster.node(3).status().clearLeader();
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> node.id().equals("n3")
                        ? Answer.of(Response.newBuilder().setStatus(follower))
                        : Answer.failed(ErrorCode.BUSY, "too many requests"));
        assertThat(cluster.cli().run("doctor").out())
                .contains("NO_LEADER")
                .doesNotContain("NO_QUORUM", "recover", "start raftd");
    }

    @Test
    void busyNodeToWhichNobodyIsConnectedIsNoSpareVoter() {
        cluster.node(2).crowd();
        cluster.node(1).crowd();
        Status.Builder follower = cluster.node(3).status().addProblems("n2: no answer");
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder().setStatus(follower)));
        assertThat(cluster.cli().run("status").out()).contains("3 of 3 voters up, can lose none");
    }

    @Test
    void saysThatRaftdRunsIfAllNodesAreBusy() {
        List.of(1, 2, 3).forEach(number -> cluster.node(number).crowd());
        var ended = cluster.cli().run("doctor");
        assertThat(ended.out() + ended.err()).contains("raftd is running").doesNotContain("VPN");
    }

    @Test
    void busyNodeDoesNotHideThatTheOthersAreDown() {
        cluster.node(1).close();
        cluster.node(2).crowd();
        var ended = cluster.cli()
                .run(
                        "doctor",
                        "-e",
                        cluster.node(1).address() + "," + cluster.node(2).address());
        assertThat(ended.out() + ended.err())
                .contains("start raftd at " + cluster.node(1).address());
    }

    @Test
    void agreesWithHealthAboutALeaderThatServesNoReads() {
        cluster.on(
                OpCase.BARRIER, (node, request, body) -> Answer.failed(ErrorCode.FAILED, "stuck"));
        for (String verb : List.of("status", "health", "doctor")) {
            assertThat(cluster.cli().run(verb).out()).startsWith("unavailable: leader n1");
        }
    }

    @Test
    void showsStateSizeOnlyIfLimitIsSet() {
        assertThat(cluster.cli().run("status").out()).doesNotContain("\nstate ");
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .setStateSize(6 << 20)
                                .setStateLimit(node.id().equals("n3") ? 10 << 20 : 20 << 20)
                                .setStateTwice(20 << 20))));
        assertThat(cluster.cli().run("status").out())
                .contains("\nstate 6 of 10 MiB (60%)\n\nNODE ");
        assertThat(cluster.cli().run("status", "-o", "wide").out()).contains(" 6MiB ", " 20MiB");
        JsonObject n1 = cluster.cli()
                .run("status", "-o", "json")
                .json()
                .getAsJsonArray("nodes")
                .get(0)
                .getAsJsonObject();
        assertThat(n1.get("stateBytes").getAsLong()).isEqualTo(6 << 20);
        assertThat(n1.get("maxStateBytes").getAsLong()).isEqualTo(20 << 20);
    }

    @Test
    void showsReadLeaseOnlyIfEnabled() {
        assertThat(cluster.cli().run("status", "-o", "json").json().get("lease").isJsonNull())
                .isTrue();
        assertThat(cluster.cli().run("status").out()).doesNotContain("lease");
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .setLease(Lease.newBuilder()
                                        .setDurationMs(600_000)
                                        .setMaxDriftPpm(500)))));
        assertThat(cluster.cli().run("status", "-o", "json").json().get("lease"))
                .hasToString("{\"durationMs\":600000,\"maxDriftPpm\":500}");
        Result table = cluster.cli().run("status");
        assertThat(table.out())
                .contains("\nread lease 10m (599700ms after allowing for clock drift)\n\nNODE ");
        assertThat(table.out().lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }

    @Test
    void showsFeatureLevelAndMembersHoldingItBack() {
        JsonObject unknown = cluster.cli().run("status", "-o", "json").json();
        assertThat(unknown.get("featureLevel").isJsonNull()).isTrue();
        assertThat(unknown.get("heldBackBy")).hasToString("[]");
        assertThat(cluster.cli().run("status").out()).doesNotContain("feature level");
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            var status = node.status().setFeatureLevel(1).setMaxFeatureLevel(1);
            status.addHeldBackByBuilder().setNode("n2").setFeatureLevel(1);
            status.addHeldBackByBuilder().setNode("n3");
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        assertThat(cluster.cli().run("status").out())
                .contains("\nfeature level 1 (max 1, held back by n2 and n3)\n\n");
        assertThat(cluster.cli().run("status", "-o", "wide").out())
                .contains(
                        "n2 supports only feature level 1\n",
                        "n3 has not reported its feature level since n1 started\n");
        JsonObject status = cluster.cli().run("status", "-o", "json").json();
        assertThat(status.get("maxFeatureLevel").getAsInt()).isEqualTo(1);
        assertThat(status.get("heldBackBy"))
                .hasToString("[{\"node\":\"n2\",\"featureLevel\":1},"
                        + "{\"node\":\"n3\",\"featureLevel\":null}]");
    }

    @Test
    void mentionsFeatureLevelOnlyIfThereIsSomethingToDo() {
        reportLevels(status -> status.setMaxFeatureLevel(4));
        assertThat(cluster.cli().run("status").out()).doesNotContain("feature");
        assertThat(cluster.cli().run("status", "-o", "wide").out())
                .contains("feature level 1 (max 4)");

        reportLevels(
                status -> status.setMaxFeatureLevel(1).addHeldBackByBuilder().setNode("n3"));
        assertThat(cluster.cli().run("status").out())
                .as("n3 is only silent")
                .doesNotContain("feature");

        reportLevels(status -> status.setMaxFeatureLevel(6));
        assertThat(cluster.cli().run("status").out())
                .contains("feature level 1 (max 6)", "feature-level raise");
    }

    private void reportLevels(Consumer<Status.Builder> levels) {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            var status = node.status().setFeatureLevel(1);
            levels.accept(status);
            return Answer.of(Response.newBuilder().setStatus(status));
        });
    }

    @Test
    void suspectsTheNetworkIfAWitnessReachesTheMember() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) ->
                        Answer.of(Response.newBuilder().setStatus(node.status().clearProblems())));
        cluster.node(1).close();
        cluster.node(3).close();
        assertThat(cluster.cli().run("status").out()).contains("from here and from n2");
    }

    @Test
    void showsAMemberOfAnOlderReleaseAsRefused() {
        cluster.node(3).announce("1.4.0");
        assertThat(cluster.cli().run("status").out())
                .containsPattern("n3 .* refused")
                .contains("n3 runs raftd 1.4, but this release requires 2.0.0 or newer")
                .contains("upgrade all nodes to 2.0.0 first");
    }

    @ParameterizedTest
    @CsvSource({"status, 3", "member list, 3", "kv get a, 6", "kv put a 1, 6"})
    void refusesAClusterOfAnOlderRelease(String command, int exit) {
        for (int i = 1; i <= 3; i++) {
            cluster.node(i).announce("1.4.0");
        }
        Result result = cluster.cli().run(command.split(" "));
        assertThat(result.exit()).as(result.toString()).isEqualTo(exit);
        assertThat(result.err()).contains("runs raftd 1.4", "upgrade all nodes to 2.0.0 first");
        if (command.startsWith("kv")) {
            assertThat(result.err()).containsOnlyOnce("upgrade all nodes");
        }
    }

    @Test
    void namesMemberThatIsTooOldForCluster() {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            var status = node.status().setFeatureLevel(2).setMaxFeatureLevel(2);
            status.addHeldBackByBuilder().setNode("n2").setFeatureLevel(1);
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        assertThat(cluster.cli().run("status").out()).contains("""

                        feature level 2 (max 2, held back by n2)
                        n2 supports only feature level 1: upgrade raftd there
                        """);
    }

    @Test
    void showsSnapshotsAndTransferProgress() {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            var status = node.status();
            if (node.id().equals("n1")) {
                status.setSnapshotIndex(90).setSnapshotTerm(6);
                status.getPeersBuilder(1)
                        .getTransferBuilder()
                        .setKind("snapshot")
                        .setDoneBytes(10)
                        .setTotalBytes(40)
                        .setEtaMs(300);
            }
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        JsonArray nodes = cluster.cli().run("status", "-o", "json").json().getAsJsonArray("nodes");
        JsonObject n1 = nodes.get(0).getAsJsonObject();
        assertThat(n1.get("snapshotIndex").getAsLong()).isEqualTo(90);
        assertThat(n1.get("snapshotTerm").getAsLong()).isEqualTo(6);
        assertThat(n1.get("transfer").isJsonNull()).isTrue();
        JsonObject n3 = nodes.get(2).getAsJsonObject();
        assertThat(n3.get("snapshotIndex").isJsonNull()).isTrue();
        assertThat(n3.get("transfer"))
                .hasToString("{\"kind\":\"snapshot\",\"doneBytes\":10,\"totalBytes\":40,"
                        + "\"etaMs\":300}");
        assertThat(cluster.cli()
                        .run("status", "-o", "wide")
                        .out()
                        .lines()
                        .map(line -> line.replaceAll(" +", " ")))
                .anyMatch(line -> line.contains(" LAST SNAPSHOT RECEIVING LOG "))
                .anyMatch(line -> line.matches("n1 .* 120 90 - 4KiB .*"))
                .anyMatch(line -> line.matches("n3 .* 120 - 25% 4KiB .*"));
    }

    @Test
    void unreachableNodeHasNullValues() {
        cluster.node(3).close();
        Result result = cluster.cli().run("status", "-o", "json");
        assertThat(result.exit()).isZero();
        JsonObject n3 = result.json().getAsJsonArray("nodes").get(2).getAsJsonObject();
        assertThat(n3.get("reachable").getAsBoolean()).isFalse();
        assertThat(n3.get("error").getAsString()).contains("refused");
        assertThat(n3.get("commitIndex").isJsonNull()).isTrue();
        assertThat(n3.get("role").isJsonNull()).isTrue();
        assertThat(n3.get("matchIndex").getAsLong()).isEqualTo(120);
        assertThat(cluster.cli().run("status").out())
                .contains("unreachable", "degraded: ", "\nn3 is unreachable: ");
    }

    @Test
    void nodeThatReturnsErrorCountsAsUnreachable() {
        cluster.on(
                Request.OpCase.STATUS,
                (node, request, body) -> node.id().equals("n2")
                        ? Answer.failed(ErrorCode.FAILED, "it is broken")
                        : Answer.of(Response.newBuilder().setStatus(node.status())));
        assertThat(cluster.cli().run("status").out())
                .contains("degraded: ", "\nn2 is unreachable: it is broken");
    }

    @Test
    void reportsErrorPerEndpointWhenNoNodeAnswers() {
        String endpoints = cluster.endpoints();
        cluster.close();
        Result text = new Cli().run("status", "-e", endpoints, "--timeout", "1s");
        assertThat(text.exit()).isEqualTo(3);
        assertThat(text.out()).isEmpty();
        assertThat(text.err())
                .startsWith("raftctl: no node answers;"
                        + " raftd is not running at these addresses\n  127.0.0.1:");
        Result json = new Cli().run("-o", "jsonl", "status", "-e", endpoints, "--timeout", "1s");
        assertThat(json.exit()).isEqualTo(3);
        assertThat(json.error().get("error").getAsString()).isEqualTo("UNREACHABLE");
        assertThat(json.error().get("exitCode").getAsInt()).isEqualTo(3);
        assertThat(json.error().getAsJsonArray("endpoints")).hasSize(3);
        assertThat(json.error().keySet())
                .containsExactly(
                        "schema",
                        "error",
                        "message",
                        "details",
                        "next",
                        "exitCode",
                        "endpoints",
                        "steps");
    }

    @Test
    void watchRejectsJsonOutput() {
        Result result = cluster.cli().run("status", "--watch", "-o", "json");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.error().get("next").getAsString()).contains("-o jsonl");
    }

    @Test
    void rejectsInvalidInterval() {
        assertThat(cluster.cli().run("status", "--watch", "--interval", "often").exit())
                .isEqualTo(2);
    }

    @Test
    void colourDependsOnFlagTerminalAndNoColor() {
        assertThat(cluster.cli().run("status").out()).doesNotContain("\033");
        assertThat(cluster.cli().run("status", "--color", "always").out())
                .contains("\033[32mhealthy\033[0m");
        assertThat(cluster.cli().with("RAFTCTL_STDOUT_TTY", "1").run("status").out())
                .contains("\033[32m");
        assertThat(cluster.cli()
                        .with("RAFTCTL_STDOUT_TTY", "1")
                        .with("NO_COLOR", "1")
                        .run("status")
                        .out())
                .doesNotContain("\033");
    }
}
