package io.raftd.server.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a node tells a pause from a jump of its wall clock. */
class ClockRecorderTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void recordsPausesAndJumpsOnce() {
        List<String> events = new ArrayList<>();
        ClockRecorder clock = new ClockRecorder((type, values) -> events.add(type.word() + values));

        clock.observe(50 * SECOND, 100_000);
        clock.observe(51 * SECOND, 101_000);
        clock.observe(60 * SECOND, 110_000);
        clock.observe(61 * SECOND, 51_000);
        clock.observe(62 * SECOND, 52_000);

        assertThat(events).containsExactly("paused{pausedMs=9000}", "clock_jumped{byMs=-60000}");
    }
}
