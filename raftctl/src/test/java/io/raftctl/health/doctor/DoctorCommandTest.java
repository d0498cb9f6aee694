package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.EventsPage;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the output and exit codes of {@code raftctl doctor} against a fake cluster. */
class DoctorCommandTest {
    private static final List<String> CHECKS = List.of(("health addresses hosts strangers autopilot"
                    + " limits disks archives settings faults incidents changes voters"
                    + " versions zones passwords leader state configuration replication"
                    + " connections writes clocks journals")
            .split(" ", -1));

    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void journals() {
        cluster.on(
                OpCase.EVENTS_READ,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setEvents(EventsPage.newBuilder().setNode(node.id()))));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /**
     * Returns a CLI with long timeouts. These timeouts do not slow the tests, because connecting to
     * a stopped node fails at once.
     */
    private Cli cli() {
        return cluster.cli().with("RAFTCTL_TIMEOUT", "30s").with("RAFTCTL_DIAL_TIMEOUT", "15s");
    }

    private void change(String id, UnaryOperator<Status.Builder> change) {
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Status.Builder status = node.status();
            return Answer.of(Response.newBuilder()
                    .setStatus(node.id().equals(id) ? change.apply(status) : status));
        });
    }

    private static List<String> codes(Result result) {
        return result.json().getAsJsonArray("findings").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(finding -> finding.get("code").getAsString())
                .toList();
    }

    @Test
    void healthyClusterExitsWith0() {
        Result result = cli().run("doctor", "-o", "wide");
        assertThat(result.exit()).as(result.toString()).isZero();
        assertThat(result.out())
                .isEqualTo("healthy: leader n1, term 7; 3 of 3 voters up, can lose 1\n"
                        + "No problems found\n\n3 of 3 nodes answered\n"
                        + "Checks: " + String.join(", ", CHECKS) + "\n");
        assertThat(result.err()).isEmpty();
    }

    /** The nodes answer at different moments of a stream of writes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void healthyClusterIsPolledOnce(boolean busy) {
        List<String> asked = new CopyOnWriteArrayList<>();
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            asked.add(node.id());
            Status.Builder status = node.status();
            if (busy) {
                status.setDigestIndex(node.id().charAt(1)).setLastIndex(5000);
                status.addCheckpointsBuilder().setIndex(32).setDigest(7);
            }
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        assertThat(cli().run("doctor").out()).endsWith("No problems found\n");
        assertThat(asked).containsExactlyInAnyOrder("n1", "n2", "n3");
    }

    /** The link is reported as broken just once: in the first poll, or in the second. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void ignoresBriefDisconnect(int poll) {
        AtomicInteger asked = new AtomicInteger();
        change(
                "n2",
                status -> asked.incrementAndGet() == poll
                        ? status.addProblems("n3: no answer to the call")
                        : status.setAppliedIndex(asked.get() == 1 ? 119 : 120));
        assertThat(codes(cli().run("doctor", "-o", "json"))).isEmpty();
        assertThat(asked).hasValueGreaterThan(poll);
    }

    @Test
    void dashboardShowsTheSameProblems() {
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .setAppliedIndex(node.id().equals("n2") ? 100 : 120))));
        cluster.on(
                OpCase.EVENTS_READ,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setEvents(EventsPage.newBuilder()
                                .setNode(node.id())
                                .addAllFlaws(
                                        node.id().equals("n3")
                                                ? List.of("9 bytes are damaged")
                                                : List.of()))));
        String[] problems = {
            "n2 has not applied entries that were committed",
            "some events of n3 cannot be read: 9 bytes are damaged"
        };
        assertThat(cli().run("doctor").out()).contains(problems);
        assertThat(cli().run("dashboard", "--once").out())
                .contains(problems)
                .contains("2 warnings");
    }

    @Test
    void reportsStoppedMember() {
        cluster.node(3).close();
        Result result = cli().run("doctor");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.out().lines())
                .first()
                .isEqualTo("degraded: leader n1, term 7; 2 of 3 voters up, can lose none");
        assertThat(result.out())
                .contains("\nWARNING UNREACHABLE: n3 (" + cluster.node(3).address()
                        + ") is unreachable: ")
                .contains(", then: raftctl wait caught-up=n3\n")
                .contains("\n  NO_SPARE: one more failure would stop all writes\n");
        assertThat(result.out().lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }

    @Test
    void jsonHasEveryKey() {
        change("n2", status -> status.setForceP99Us(152_000));
        Result result = cli().run("doctor", "-o", "json");
        assertThat(result.exit()).isEqualTo(5);
        JsonObject json = result.json();
        assertThat(json.get("time").getAsString()).matches("\\d{4}-.*\\.\\d{3}Z");
        json.remove("time");
        JsonObject finding = json.getAsJsonArray("findings").get(0).getAsJsonObject();
        assertThat(finding.remove("advice").toString()).contains("next: ", "--election-timeout");
        assertThat(finding.remove("steps").getAsJsonArray().get(1))
                .hasToString("{\"kind\":\"next\",\"text\":\"reduce other load on that disk,"
                        + " or use a faster disk\",\"deed\":\"mend_disk\",\"nodes\":[\"n2\"],"
                        + "\"arguments\":[]}");
        assertThat(json.remove("causes")
                        .getAsJsonArray()
                        .get(0)
                        .getAsJsonObject()
                        .keySet())
                .containsExactly("code", "severity", "nodes", "message", "meaning", "steps");
        assertThat(json)
                .hasToString("{\"schema\":1,\"verdict\":\"degraded\",\"health\":\"healthy\","
                        + "\"nodesAsked\":3,"
                        + "\"nodesAnswered\":3,\"findings\":[{\"code\":\"SLOW_DISK\","
                        + "\"severity\":\"WARNING\",\"nodes\":[\"n2\"],\"message\":\"1% of the"
                        + " fsyncs on n2 take 152 ms or longer\","
                        + "\"cause\":0,\"evidence\":"
                        + "{\"forceP99Us\":152000,\"limitUs\":100000},\"next\":\"raftctl status -o"
                        + " wide\"}],\"checks\":[\"" + String.join("\",\"", CHECKS) + "\"]}");
    }

    @Test
    void divergenceExitsWith9() {
        change("n3", status -> status.setStateDigest(1));
        Result result = cli().run("doctor");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.out())
                .startsWith("diverged: leader n1, term 7; ")
                .contains("  next: raftctl log compare n1 n2 n3\n");
    }

    @Test
    void clusterWithoutQuorumIsUnavailable() {
        cluster.node(2).close();
        cluster.node(3).close();
        Result result = cli().run("doctor", "-o", "json");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(result.json().get("verdict").getAsString()).isEqualTo("unavailable");
        assertThat(codes(result)).containsExactly("NO_QUORUM", "UNREACHABLE", "UNREACHABLE");
    }

    @Test
    void reportsLeaderThatServesNoReads() {
        cluster.on(
                OpCase.BARRIER,
                (node, request, body) -> Answer.failed(ErrorCode.NO_QUORUM, "no quorum confirmed"));
        Result result = cli().run("doctor", "-o", "jsonl", "--timeout", "5s");
        assertThat(result.exit()).isEqualTo(5);
        assertThat(codes(result)).containsExactly("NOT_SERVING");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "health", "doctor"})
    void leaderThatBecomesBusyIsNamedWithItsEntry(String verb) {
        AtomicLong busyMs = new AtomicLong();
        change("n1", status -> status.setAppliedIndex(41).setBusyMs(busyMs.get()));
        cluster.on(OpCase.BARRIER, (node, request, body) -> {
            busyMs.set(3000);
            return Answer.failed(ErrorCode.BUSY, "not applied in time");
        });
        Result result = cli().run(verb, "--timeout", "2s");
        assertThat(result.exit()).isEqualTo(verb.equals("status") ? 0 : 5);
        assertThat(result.out())
                .startsWith("degraded: leader n1")
                .contains("n1 is still applying entry 42");
    }

    @Test
    void busyEntryExplainsTheSlowApplyingAndCanBeLookedAt() {
        change("n1", status -> status.setAppliedIndex(41).setBusyMs(3000));
        cluster.on(
                OpCase.BARRIER,
                (node, request, body) -> Answer.failed(ErrorCode.NO_QUORUM, "no quorum confirmed"));
        assertThat(cli().run("doctor").out())
                .contains("WARNING BUSY: n1", "log show --node n1 --from 42 --to 42")
                .doesNotContain("NOT_SERVING", "SLOW_APPLY");
    }

    @Test
    void clusterWithOnlyNotesIsHealthy() {
        cluster.start("n4");
        Result result = cli().run("doctor");
        assertThat(result.exit()).as(result.toString()).isZero();
        assertThat(result.out())
                .startsWith("healthy: leader n1, term 7; 3 of 3 voters up, can lose 1\n\n"
                        + "NOTE WAITING: n4 ");
    }

    @Test
    void reportsClockOffset() {
        change("n2", status -> status.setWallTimeMs(System.currentTimeMillis() + 60_000));
        Result result = cli().run("doctor", "-o", "json");
        assertThat(codes(result)).containsExactly("CLOCK_OFFSET");
    }

    @Test
    void reportsDamagedAndUnreadJournals() {
        cluster.on(
                OpCase.EVENTS_READ,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setEvents(EventsPage.newBuilder()
                                .setNode(node.id())
                                .addFlaws("9 bytes of a file are damaged"))));
        Result result = cli().run("doctor", "-o", "json");
        assertThat(codes(result))
                .containsExactly("JOURNAL_FLAWED", "JOURNAL_FLAWED", "JOURNAL_FLAWED");
        assertThat(result.out()).contains("some events of n1 cannot be read: 9 bytes of a file");
        cluster.on(
                OpCase.EVENTS_READ,
                (node, request, body) -> Answer.failed(ErrorCode.INVALID, "unknown"));
        Result unread = cli().run("doctor", "-o", "json");
        assertThat(unread.exit()).isZero();
        assertThat(codes(unread))
                .containsExactly("JOURNAL_UNREAD", "JOURNAL_UNREAD", "JOURNAL_UNREAD");
    }

    /**
     * In the first two polls, n3 reports its digest for an older index than the other nodes. In the
     * third poll the indexes match, and the digests turn out to differ.
     */
    @Test
    void pollsUntilDigestsAreComparable() {
        AtomicInteger asked = new AtomicInteger();
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Status.Builder status = node.status();
            if (node.id().equals("n3")) {
                boolean early = asked.incrementAndGet() < 3;
                status.setDigestIndex(early ? 50 : 100).setStateDigest(early ? 1 : 2);
            }
            return Answer.of(Response.newBuilder().setStatus(status));
        });
        Result result = cli().run("doctor", "-o", "json");
        assertThat(result.exit()).as(result.out()).isEqualTo(9);
        assertThat(codes(result)).containsExactly("DIVERGED");
    }

    @Test
    void suggestedCommandKeepsEndpointsOption() {
        change("n3", status -> status.setStateDigest(1));
        String n1 = cluster.node(1).address();
        Result result = cli().run("doctor", "-e", n1);
        assertThat(result.out()).contains("  next: raftctl -e " + n1 + " log compare n1 n2 n3\n");
    }

    @Test
    void exitsWith3IfNoNodeAnswers() {
        String endpoints = cluster.endpoints();
        cluster.close();
        Result result = new Cli().run("doctor", "-e", endpoints, "--timeout", "500ms");
        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("no node answers");
    }

    @Test
    void rejectsInvalidMaxLag() {
        assertThat(cli().run("doctor", "--max-lag", "many").exit()).isEqualTo(2);
        Result negative = cli().run("doctor", "--max-lag", "-1");
        assertThat(negative.exit()).isEqualTo(2);
        assertThat(negative.err()).contains("--max-lag -1 is negative");
    }

    @Test
    void honorsMaxLagOption() {
        change("n1", status -> {
            status.getPeersBuilder(1)
                    .setMatchIndex(100)
                    .getPaceBuilder()
                    .setLagMs(10)
                    .setLimitMs(2000);
            return status;
        });
        Result result = cli().run("doctor", "--max-lag", "19", "-o", "json");
        assertThat(codes(result)).containsExactly("LAGGING");
    }

    @Test
    void survivesInvalidAddressesAndEscapesControlCharacters() {
        String junk = "x\033[2J\n\u009b";
        change("n1", status -> {
            status.getVotersBuilder(0).setAddress(junk);
            return status.setAddress(junk).setVersion(junk).addAlarms(junk).setDiskFreeBytes(1);
        });
        for (String verb : List.of("doctor", "status", "health")) {
            assertThat(cluster.cli().run(verb, "-o", "wide").out())
                    .startsWith("degraded: ")
                    .contains("x\\x1b[2J\\x0a")
                    .doesNotContain("\033", "\u009b");
        }
    }

    @Test
    void jsonNextCarriesTheConnectionOptions() {
        change("n2", status -> status.setForceP99Us(152_000));
        String options = "-e " + cluster.endpoints() + " --tls off";
        assertThat(cli().run((options + " doctor -o json").split(" ")).out())
                .contains("\"next\":\"raftctl " + options + " status");
    }
}
