package io.raftctl.lab.bench;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.raftd.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests how a benchmark paces and measures its requests, using simulated time. A closed loop sends
 * a request after each answer. An open loop sends requests on a fixed schedule.
 */
class LoadLoopTest {
    private static final int KEYS = 10;
    private static final int SIZE = 32;
    private static final long MS = MILLISECONDS.toNanos(1);

    private final ValueGenerator values = new ValueGenerator(1, SIZE);
    private final WriteLedger ledger = new WriteLedger(KEYS, values);

    private static LoadPlan plan(int inflight, @Nullable Integer rate, int warmupMs) {
        return new LoadPlan(
                "put",
                null,
                0,
                false,
                1,
                inflight,
                SIZE,
                KEYS,
                KeyDistribution.SEQUENTIAL,
                rate,
                Duration.ofMillis(warmupMs),
                Duration.ofSeconds(2),
                0);
    }

    private LoadLoop loop(LoadPlan plan, FakeTraffic traffic) {
        KeyPicker keys = new KeyPicker(plan.distribution(), KEYS, 1);
        return new LoadLoop(plan, traffic, values, ledger, keys);
    }

    private LoadResult run(LoadPlan plan, FakeTraffic traffic) {
        return loop(plan, traffic).run((soFar, elapsed, served) -> {});
    }

    @Test
    void closedLoopSendsARequestAfterEachAnswer() {
        FakeTraffic traffic = new FakeTraffic(sent -> sent + 10 * MS);
        LoadResult measured = run(plan(4, null, 0), traffic);
        assertThat(measured.ops()).isEqualTo(4 * 200);
        assertThat(measured.opsPerSecond()).isEqualTo(400);
        assertThat(measured.percentile(99)).isCloseTo(10_000, within(10L));
        assertThat(measured.durationNs()).isEqualTo(2000 * MS);
        assertThat(measured.unsent()).isZero();
    }

    @Test
    void warmupRunsAndDoesNotCount() {
        FakeTraffic traffic = new FakeTraffic(sent -> sent + (sent < 990 * MS ? 50 : 10) * MS);
        LoadResult measured = run(plan(1, null, 1000), traffic);
        assertThat(traffic.sent()).hasSizeGreaterThan(200);
        assertThat(measured.ops()).isBetween(199L, 201L);
        assertThat(measured.durationNs()).isEqualTo(2000 * MS);
        assertThat(measured.latencyUs().getMaxValue()).isLessThan(51_000);
        assertThat(measured.percentile(50)).isCloseTo(10_000, within(10L));
    }

    @Test
    void openLoopSendsOnSchedule() {
        FakeTraffic traffic = new FakeTraffic(sent -> sent + 30 * MS);
        LoadResult measured = run(plan(100, 100, 0), traffic);
        assertThat(traffic.sent()).hasSize(200);
        for (int i = 0; i < 200; i++) {
            assertThat(traffic.sent().get(i)).isEqualTo(10 * MS * i);
        }
        assertThat(measured.ops()).isEqualTo(200);
        assertThat(measured.percentile(99)).isCloseTo(30_000, within(30L));
        assertThat(measured.unsent()).isZero();
    }

    /**
     * In a closed loop, a 1 s stall delays one request. In an open loop, it delays 100 requests.
     */
    @Test
    void openLatencyCountsFromWhenARequestWasDue() {
        LoadResult measured = run(
                plan(1, 100, 0), new FakeTraffic(sent -> stalled(sent) ? 1500 * MS : sent + MS));
        assertThat(measured.ops()).isEqualTo(200);
        assertThat(measured.latencyUs().getMaxValue()).isCloseTo(1_000_000, within(2000L));
        // The first stalled request waits 1 s. The following requests are due 10 ms apart but
        // answered 1 ms apart, so each waits 9 ms less than its predecessor. The 75th percentile is
        // the 50th slowest of 200 requests, which waits about 1000 - 50 * 9 = 550 ms.
        assertThat(measured.percentile(75)).isCloseTo(550_000, within(10_000L));
        assertThat(measured.percentile(40)).isCloseTo(1000, within(10L));
        assertThat(measured.unsent()).isZero();
        LoadResult closed = run(
                plan(1, null, 0), new FakeTraffic(sent -> stalled(sent) ? 1500 * MS : sent + MS));
        assertThat(closed.percentile(99)).isCloseTo(1000, within(10L));
    }

    private static boolean stalled(long sent) {
        return sent >= 500 * MS && sent < 1500 * MS;
    }

    @Test
    void reportsUnsentRequests() {
        FakeTraffic traffic = new FakeTraffic(sent -> sent + 20 * MS);
        LoadResult measured = run(plan(1, 100, 0), traffic);
        assertThat(measured.ops()).isEqualTo(100);
        assertThat(measured.unsent()).isEqualTo(100);
        assertThat(measured.opsPerSecond()).isEqualTo(50);
        assertThat(measured.latencyUs().getMaxValue()).isGreaterThan(950_000);
    }

    @Test
    void countsErrorsAndUnknownOutcomesSeparately() {
        FakeTraffic traffic = new FakeTraffic(sent -> sent + 100 * MS)
                .end(3, ErrorCode.REFUSED)
                .end(5, ErrorCode.UNKNOWN_OUTCOME)
                .end(7, ErrorCode.NO_LEADER);
        LoadResult measured = run(plan(1, null, 0), traffic);
        assertThat(measured.ops()).isEqualTo(17);
        assertThat(measured.errors()).isEqualTo(2);
        assertThat(measured.unknown()).isEqualTo(1);
        assertThat(measured.cause()).isEqualTo(ErrorCode.REFUSED);
    }

    @Test
    void stopsAtTheRequestLimit() {
        FakeTraffic traffic = new FakeTraffic(sent -> sent + 10 * MS);
        LoadResult measured = run(plan(2, null, 0).of(100, 1, SIZE, KEYS), traffic);
        assertThat(measured.ops()).isEqualTo(100);
        assertThat(measured.durationNs()).isEqualTo(500 * MS);
        assertThat(measured.opsPerSecond()).isEqualTo(200);
    }

    @Test
    void reportsProgressDuringWarmup() {
        List<Long> rates = new ArrayList<>();
        loop(plan(1, null, 1000), new FakeTraffic(sent -> sent + 10 * MS))
                .run((soFar, elapsed, ended) -> rates.add(ended));
        assertThat(rates).startsWith(100L, 100L);
    }

    @Test
    void reportsAfterEachInterval() {
        List<Long> counted = new ArrayList<>();
        loop(plan(1, null, 1000), new FakeTraffic(sent -> sent + 10 * MS))
                .every(Duration.ofMillis(250))
                .run((soFar, elapsed, ended) -> {
                    assertThat(ended).isEqualTo(100);
                    counted.add(soFar.ops());
                });
        assertThat(counted).startsWith(0L, 0L, 0L, 1L, 26L, 51L);
    }

    @Test
    void progressRateLeavesOutFailedRequests() {
        FakeTraffic traffic = new FakeTraffic(sent -> sent + 10 * MS);
        for (int put = 0; put < 150; put++) {
            traffic.end(put, put % 2 == 0 ? ErrorCode.NO_LEADER : ErrorCode.UNKNOWN_OUTCOME);
        }
        List<Long> rates = new ArrayList<>();
        loop(plan(1, null, 1000), traffic).run((soFar, elapsed, rate) -> rates.add(rate));
        assertThat(rates).containsExactly(0L, 50L, 100L);
    }
}
