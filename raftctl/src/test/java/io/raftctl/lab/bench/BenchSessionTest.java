package io.raftctl.lab.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that {@code raftctl bench} deletes its own keys and no others, even if the benchmark fails
 * or is interrupted.
 */
class BenchSessionTest {
    private static final String KEY = "bench/00000000000003";
    private static final byte[] MINE = "mine".getBytes(UTF_8);

    private final FakeCluster cluster = new FakeCluster();
    private final FakeBenchStore store = new FakeBenchStore(cluster);

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String[] line(String words) {
        return ("bench " + words + " --duration 20ms").split(" ", -1);
    }

    private Result bench(String words) {
        return cluster.cli().run(line(words));
    }

    /** Runs the action each time the benchmark has written {@link #KEY}. */
    private void afterWrite(Runnable action) {
        cluster.on(OpCase.PUT, (node, request, body) -> {
            String key = request.getPut().getKey().toStringUtf8();
            Answer answer = store.put(key, body);
            if (key.equals(KEY)) {
                action.run();
            }
            return answer;
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put",
                "put --size 0",
                "put --size 5",
                "get --keys 50",
                "mixed --keys 50",
                "W6 --warmup 4ms"
            })
    @Tag("slow")
    void deletesOnlyItsOwnKeys(String words) {
        List<String> mine = List.of("a", KEY + "x", "bench/00000000010000", "bench/marker");
        mine.forEach(key -> store.put(key, MINE));
        assertThat(bench(words).exit()).isZero();
        assertThat(store.keys()).isEqualTo(mine);
    }

    @Test
    void keptKeysStayUntilAnotherRunWritesThem() {
        assertThat(bench("get --keys 50 --keep").exit()).isZero();
        assertThat(store.keys()).hasSize(50);
        assertThat(bench("put --keys 50 --rate 1").exit()).isZero();
        assertThat(store.keys()).hasSize(49);
    }

    @Test
    void refusesToOverwriteAKeyOfTheUser() {
        store.put(KEY, MINE);
        assertThat(bench("put").exit()).isEqualTo(6);
        assertThat(bench("put --keep").exit()).isEqualTo(6);
        assertThat(store.keys()).containsExactly(KEY);
    }

    @Test
    void sparesAKeyThatTheUserWritesDuringTheRun() {
        afterWrite(() -> store.put(KEY, MINE));
        assertThat(bench("get --keys 5").exit()).isEqualTo(9);
        assertThat(store.keys()).containsExactly(KEY);
    }

    @Test
    void leavesKeysThatAnotherRunUses() {
        ValueGenerator other = new ValueGenerator(1, 256);
        byte[] value = other.blank();
        other.stamp(value, 0);
        afterWrite(() -> store.put(KEY, value));
        assertThat(bench("get --keys 5").err()).contains("another benchmark is using them");
        assertThat(store.keys()).hasSize(5);
    }

    @Test
    void cleansUpAfterAnInterrupt() {
        afterWrite(Thread.currentThread()::interrupt);
        assertThat(bench("get --keys 5").exit()).isEqualTo(130);
        assertThat(store.keys()).isEmpty();
    }

    @Test
    void cleansUpIfTheResultCannotBePrinted() throws IOException {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        assertThat(cluster.cli().run(closed, line("get --keys 5")).exit()).isOne();
        assertThat(store.keys()).isEmpty();
    }

    @Test
    void failedCleanupDoesNotHideTheFirstError() {
        afterWrite(() -> store.delete(KEY));
        cluster.on(OpCase.DELETE, (node, request, body) -> Answer.failed(ErrorCode.FAILED, "no"));
        Result result = bench("get --keys 5");
        assertThat(result.exit()).isEqualTo(9);
        assertThat(result.err()).contains(KEY + " is missing", "bench left up to 5 keys");
    }

    @Test
    void emptyValueIsTheUsersUnlessTheRunWritesEmptyValues() {
        store.put(KEY, new byte[0]);
        assertThat(bench("put").exit()).isEqualTo(6);
        assertThat(store.keys()).containsExactly(KEY);
        assertThat(bench("get --keys 5 --size 0").exit()).isZero();
        assertThat(store.keys()).isEmpty();
    }

    @Test
    void cleanupAdviceRepeatsTheOptionsThatItNeeds() {
        cluster.on(OpCase.DELETE, (node, request, body) -> Answer.failed(ErrorCode.FAILED, "no"));
        String options = "-e " + cluster.endpoints() + " --tls off";
        assertThat(bench("get --keys 5 --size 0 " + options).err())
                .contains("raftctl " + options + " bench get --keys 5 --size 0");
    }

    @Test
    void writesNothingWhileTwoClustersAnswer() {
        cluster.secede(cluster.node(3));
        // The client waits only briefly for n3, which a busy machine may delay.
        await().untilAsserted(() -> {
            List<String> before = store.keys();
            assertThat(bench("put --keep").err()).contains("two clusters");
            assertThat(store.keys()).isEqualTo(before);
        });
    }
}
