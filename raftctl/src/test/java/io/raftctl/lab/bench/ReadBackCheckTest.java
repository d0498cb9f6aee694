package io.raftctl.lab.bench;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.lab.bench.FakeTraffic.Stored;
import io.raftctl.lab.bench.ReadBackCheck.Verification;
import io.raftd.protocol.ErrorCode;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests that a benchmark detects wrong data. The tests run a workload, corrupt the store, and read
 * the keys back.
 */
class ReadBackCheckTest {
    private static final int KEYS = 100;
    private static final int SIZE = 64;

    private final ValueGenerator values = new ValueGenerator(1, SIZE);
    private final WriteLedger ledger = new WriteLedger(KEYS, values);
    private final FakeTraffic traffic = new FakeTraffic(sent -> sent + MILLISECONDS.toNanos(1));

    private Verification verified() {
        return new ReadBackCheck(traffic, 2, ledger).run();
    }

    private void load() {
        LoadPlan plan = new LoadPlan(
                "mixed",
                null,
                30,
                false,
                2,
                16,
                SIZE,
                KEYS,
                KeyDistribution.UNIFORM,
                null,
                Duration.ZERO,
                Duration.ofMillis(500),
                0);
        KeyPicker keys = new KeyPicker(plan.distribution(), KEYS, 3);
        new LoadLoop(plan, traffic, values, ledger, keys).run((soFar, elapsed, served) -> {});
    }

    private Stored stored(int key) {
        return Objects.requireNonNull(traffic.stored().get(KeyPicker.key(key)));
    }

    @Test
    void acceptsAnIntactStore() {
        load();
        Verification verification = verified();
        assertThat(verification).isEqualTo(new Verification(KEYS, false, 0, 0, 0, null, null));
    }

    @Test
    void detectsAMissingKey() {
        load();
        traffic.stored().remove(KeyPicker.key(42));
        Verification verification = verified();
        assertThat(verification.wrong()).isEqualTo(1);
        assertThat(verification.firstProblem()).startsWith("bench/00000000000042 is missing");
    }

    @Test
    void detectsTheValueOfAnotherKey() {
        load();
        traffic.stored()
                .put(
                        KeyPicker.key(7),
                        new Stored(stored(7).revision(), stored(8).value()));
        assertThat(verified().firstProblem())
                .startsWith("bench/00000000000007 does not have the value");
    }

    @Test
    void anUnknownWriteMayHaveTakenEffect() {
        for (long put = 0; put < 400; put += 3) {
            traffic.end(put, ErrorCode.UNKNOWN_OUTCOME);
        }
        load();
        assertThat(verified().wrong()).isZero();
    }

    @Test
    void detectsARefusedWriteThatTookEffect() {
        load();
        byte[] value = values.blank();
        values.stamp(value, 1 << 20);
        traffic.stored().put(KeyPicker.key(7), new Stored(1 << 20, value));
        assertThat(verified().firstProblem()).contains("but not by any acknowledged write");
    }
}
