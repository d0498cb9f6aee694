package io.raftd;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopLimitTest {
    @Case("S60/ends")
    @ParameterizedTest
    @CsvSource({
        // no repair, though a snapshot is being written
        "false, 9999, 0, 5",
        // a repair that hangs from the start, or later
        "true, 0, 45, 50",
        "true, 100, 140, 150",
        // a repair that never ends
        "true, 9999, 590, 600"
    })
    void stopEndsWithinItsStatedTime(
            boolean repairing, long progressSeconds, long leastSeconds, long mostSeconds) {
        StopLimit limit = new StopLimit(0);
        long ms = StopLimit.STEP_MS;
        while (ms < 9_999_000
                && limit.waitsOn(ms, repairing, Math.min(ms, progressSeconds * 1000))) {
            ms += StopLimit.STEP_MS;
        }
        assertThat(ms).isBetween(leastSeconds * 1000, mostSeconds * 1000 - 500);
    }
}
