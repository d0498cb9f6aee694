package io.raftctl.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Got;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@code raftctl bench} against a fake cluster. Tests its options, its output, and its
 * detection of wrong data.
 */
class BenchCommandTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private final AtomicInteger puts = new AtomicInteger();
    private final AtomicInteger gets = new AtomicInteger();
    private final FakeBenchStore store = new FakeBenchStore(cluster);

    @BeforeEach
    void countRequests() {
        cluster.on(OpCase.PUT, (node, request, body) -> {
            puts.incrementAndGet();
            String key = request.getPut().getKey().toStringUtf8();
            keys.add(key + " " + body.length);
            return store.put(key, body);
        });
        cluster.on(OpCase.GET, (node, request, body) -> {
            gets.incrementAndGet();
            return store.get(request.getGet().getKey().toStringUtf8());
        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Result bench(String... words) {
        String[] line = new String[words.length + 3];
        System.arraycopy(words, 0, line, 1, words.length);
        line[0] = "bench";
        line[words.length + 1] = "--duration";
        line[words.length + 2] = "200ms";
        return cluster.cli().run(line);
    }

    @Test
    void putReportsWhatWasDone() {
        JsonObject json = bench(
                        "put",
                        "--clients",
                        "2",
                        "--inflight",
                        "4",
                        "--keys",
                        "3",
                        "--size",
                        "5",
                        "-o",
                        "json")
                .json();
        assertThat(String.join(" ", json.keySet()))
                .isEqualTo("schema op workload clients inflight sizeBytes durationMs ops"
                        + " opsPerSecond errors unknown latency loop ratePerSecond unsent"
                        + " firstError keys distribution readPercent warmupMs verified");
        assertThat(json.getAsJsonObject("latency").keySet())
                .containsExactly("p50Us", "p90Us", "p99Us", "p999Us", "maxUs");
        assertThat(json.get("ops").getAsInt()).isPositive().isEqualTo(puts.get());
        assertThat(json.get("durationMs").getAsLong()).isEqualTo(200);
        assertThat(json.get("errors").getAsInt()).isZero();
        assertThat(keys)
                .isSubsetOf(
                        "bench/00000000000000 5",
                        "bench/00000000000001 5",
                        "bench/00000000000002 5");
        assertThat(json.get("verified"))
                .hasToString("{\"keys\":" + keys.size() + ",\"sample\":false,\"overwritten\":0,"
                        + "\"unread\":0,\"wrong\":0}");
        assertThat(gets).hasValueGreaterThanOrEqualTo(keys.size());
        assertThat(json.get("loop").getAsString()).isEqualTo("closed");
        assertThat(json.get("ratePerSecond").isJsonNull()).isTrue();
        assertThat(json.get("firstError").isJsonNull()).isTrue();
    }

    @Test
    void getWritesTheKeysFirst() {
        Result result = bench("get", "--keys", "20", "--clients", "1", "--inflight", "3");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).startsWith("get: ");
        assertThat(result.err()).isEqualTo("""
                Writing 20 keys first
                Deleting keys: 16 done
                Deleted the 20 keys that bench wrote
                """);
        assertThat(puts).hasValue(20);
        assertThat(keys).hasSize(20);
        assertThat(gets).hasValueGreaterThan(2);
        assertThat(bench("get", "--stale", "--keys", "1", "-q").err()).isEmpty();
    }

    @Test
    void countsErrorsSeparately() {
        AtomicInteger n = new AtomicInteger();
        cluster.on(
                OpCase.PUT,
                (node, request, body) -> n.incrementAndGet() % 2 == 0
                        ? Answer.failed(ErrorCode.REFUSED, "no")
                        : store.put(request.getPut().getKey().toStringUtf8(), body));
        JsonObject json = bench("put", "--keys", "1", "-o", "json").json();
        assertThat(json.get("errors").getAsInt()).isPositive();
        assertThat(json.get("ops").getAsInt()).isPositive();
        assertThat(json.get("firstError").getAsString()).isEqualTo("REFUSED");
    }

    @Test
    void failsIfNoRequestSucceeds() {
        cluster.on(OpCase.PUT, (node, request, body) -> Answer.failed(ErrorCode.REFUSED, "no"));
        Result result = bench("put", "--keys", "1");
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.out()).startsWith("put: 0 writes");
        assertThat(result.err()).contains("no request succeeded");
    }

    @Test
    void withoutServiceNothingIsMeasured() {
        cluster.expectTimeouts();
        cluster.on(
                OpCase.BARRIER,
                (node, request, body) -> Answer.failed(ErrorCode.NO_LEADER, "none"));
        assertThat(bench("put").exit()).isEqualTo(4);
        assertThat(puts).hasValue(0);
        String endpoints = cluster.endpoints();
        cluster.close();
        assertThat(bench("put", "-e", endpoints, "--timeout", "300ms").exit()).isEqualTo(3);
    }

    @Test
    void printsIntervalReports() {
        long start = System.nanoTime();
        Result result = bench("put", "--keys", "3", "--every", "50ms", "-o", "jsonl");
        long tookMs = (System.nanoTime() - start) / 1_000_000;
        List<JsonObject> lines = result.out()
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
        List<JsonObject> parts = lines.subList(0, lines.size() - 1);
        JsonObject whole = lines.getLast();
        assertThat(parts).hasSizeBetween(1, 4).allSatisfy(part -> {
            assertThat(String.join(" ", part.keySet()))
                    .isEqualTo(
                            "schema time op workload intervalMs ops opsPerSecond errors unknown");
            assertThat(part.get("intervalMs").getAsLong()).isBetween(0L, tookMs);
        });
        // The last interval may be shorter, because the end of the run cuts it off.
        assertThat(parts.subList(0, parts.size() - 1))
                .allSatisfy(part ->
                        assertThat(part.get("intervalMs").getAsLong()).isGreaterThanOrEqualTo(50));
        assertThat(parts.stream().mapToLong(part -> part.get("ops").getAsLong()).sum())
                .isPositive()
                .isLessThanOrEqualTo(whole.get("ops").getAsLong());
        assertThat(bench("put", "--keys", "3", "--every", "50ms").out())
                .containsPattern(
                        "(?m)^\\d+ writes? in \\d+ ms, \\d+/s; 0 failed, 0 with unknown outcome$");
        assertThat(bench("put", "--every", "50ms", "-o", "json").exit()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--clients 0",
                "--clients 1001",
                "--clients x",
                "--inflight 7",
                "--inflight 8193",
                "--size -1",
                "--size 16777217",
                "--keys 0",
                "--duration 0s",
                "--warmup 0s",
                "--rate 0",
                "--rate 10000001",
                "--rate x",
                "--distribution pareto",
                "--size 4GiB"
            })
    void badLoadsAreRefused(String words) {
        String[] line = ("bench put " + words).split(" ", -1);
        assertThat(cluster.cli().run(line).exit()).isEqualTo(2);
        assertThat(puts).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mixed --reads 101",
                "mixed --reads -1",
                "W1 --duration 0s",
                "W1 --clients 3",
                "W7 --trials 0",
                "W8 --entries 0",
                "W8 --trials 1001",
                "W9 --warmup x",
                "W10 --trials 0",
                "W11"
            })
    void badWorkloadsAreRefused(String words) {
        Result result = cluster.cli().run(("bench " + words).split(" ", -1));
        assertThat(result.exit()).as(result.err()).isEqualTo(2);
        assertThat(puts).hasValue(0);
    }

    @Test
    void acceptsSizeUnitsAndUpperCase() {
        JsonObject json = bench(
                        "put",
                        "--size",
                        "64KiB",
                        "--keys",
                        "1",
                        "--distribution",
                        "ZIPF",
                        "-o",
                        "json")
                .json();
        assertThat(json.get("distribution").getAsString()).isEqualTo("zipf");
        assertThat(keys).containsExactly("bench/00000000000000 65536");
    }

    @Test
    void rateSelectsAnOpenLoop() {
        JsonObject json =
                bench("put", "--rate", "100", "--keys", "5", "-o", "json").json();
        assertThat(json.get("ops").getAsInt()).isEqualTo(20);
        assertThat(json.get("loop").getAsString()).isEqualTo("open");
        assertThat(json.get("ratePerSecond").getAsInt()).isEqualTo(100);
        assertThat(json.get("unsent").getAsInt()).isZero();
        assertThat(json.get("inflight").getAsInt()).isEqualTo(8 * 1024);
    }

    @Test
    void reportsWhenTheRateIsNotReached() {
        Result result = bench("put", "--rate", "1000000", "--inflight", "8", "--keys", "5");
        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .contains("the target rate of 1000000/s: ", " scheduled but never sent");
    }

    @Test
    void mixedReadsAndWrites() {
        JsonObject json = bench("mixed", "--reads", "50", "--keys", "20", "-q", "-o", "json")
                .json();
        assertThat(json.get("readPercent").getAsInt()).isEqualTo(50);
        assertThat(puts).hasValueGreaterThan(20);
        assertThat(gets).hasValueGreaterThan(20);
        assertThat(json.getAsJsonObject("verified").get("keys").getAsInt()).isEqualTo(20);
    }

    @Test
    void aLostWriteFailsLoudly() {
        cluster.on(OpCase.PUT, (node, request, body) -> {
            String key = request.getPut().getKey().toStringUtf8();
            Answer answer = store.put(key, body);
            return key.endsWith("3") ? lose(key, answer) : answer;
        });
        Result result = bench("put", "--keys", "5", "-o", "json");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.json().getAsJsonObject("verified").get("wrong").getAsInt())
                .isOne();
        assertThat(result.error().get("message").getAsString())
                .isEqualTo("1 read returned wrong data");
        assertThat(result.error().getAsJsonArray("details").get(0).getAsString())
                .startsWith("bench/00000000000003 is missing, but a write was acknowledged at"
                        + " revision ");
    }

    private Answer lose(String key, Answer answer) {
        store.delete(key);
        return answer;
    }

    @Test
    void aWrongValueFailsLoudly() {
        cluster.on(OpCase.PUT, (node, request, body) -> {
            byte[] wrong = body.clone();
            wrong[body.length - 1]++;
            return store.put(request.getPut().getKey().toStringUtf8(), wrong);
        });
        Result result = bench("put", "--keys", "1");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.err()).contains("bench/00000000000000 does not have the value");
    }

    /**
     * A stale read is an error even if the final value is right. The fake cluster answers the 200th
     * read with revision 1. By then, both keys have newer revisions.
     */
    @Test
    void staleLinearizableReadFailsTheRun() {
        AtomicInteger n = new AtomicInteger();
        cluster.on(
                OpCase.GET,
                (node, request, body) -> n.incrementAndGet() == 200
                        ? new Answer(
                                Response.newBuilder().setGot(Got.newBuilder().setModRevision(1)),
                                new byte[256])
                        : store.get(request.getGet().getKey().toStringUtf8()));
        Result result = cluster.cli()
                .run("bench", "mixed", "--keys", "2", "--reads", "50", "--duration", "2s");
        assertThat(n).hasValueGreaterThan(200);
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.err()).contains("was read at revision 1, but a write");
        assertThat(bench("get", "--stale", "--keys", "2").exit()).isZero();
    }

    @Test
    void workloadNamesSelectFixedPlans() {
        Result result = cluster.cli()
                .run("bench", "W6", "--warmup", "4ms", "--duration", "100ms", "-o", "json");
        JsonObject json = result.json();
        assertThat(json.get("workload").getAsString()).isEqualTo("W6");
        assertThat(json.get("op").getAsString()).isEqualTo("put");
        assertThat(json.get("clients").getAsInt()).isEqualTo(4);
        assertThat(json.get("inflight").getAsInt()).isEqualTo(16);
        assertThat(json.get("sizeBytes").getAsInt()).isEqualTo(65536);
        assertThat(json.get("keys").getAsInt()).isEqualTo(100);
        assertThat(BenchWorkloadCommand.plan("W5", null).stale()).isTrue();
        assertThat(BenchWorkloadCommand.plan("W3", null).inflight()).isEqualTo(768);
        assertThat(BenchWorkloadCommand.plan("W1", null).clients()).isEqualTo(1);
    }
}
