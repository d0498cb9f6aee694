package io.raftd.capacity.work;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningClockTest {
    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest
    @ValueSource(longs = {0, -5 * SECOND, Long.MAX_VALUE - 2 * SECOND})
    void pauseCountsAsOneSecond(long start) {
        RunningClock clock = new RunningClock(start);
        assertThat(clock.advance(start + SECOND / 2) - start).isEqualTo(SECOND / 2);
        assertThat(clock.advance(start + SECOND) - start).isEqualTo(SECOND);
        assertThat(clock.advance(start + 60 * SECOND) - start).isEqualTo(2 * SECOND);
        assertThat(clock.advance(start + 61 * SECOND) - start).isEqualTo(3 * SECOND);
        assertThat(clock.at(start + 71 * SECOND) - start).isEqualTo(13 * SECOND);
    }
}
