package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PaceMeterTest {
    private static final long LIMIT = 2000;

    private final PaceMeter meter = new PaceMeter(100, 0);

    @Test
    void busyFollowerKeepsUpAlthoughItAlwaysLacksEntries() {
        for (long now = 100; now <= 10_000; now += 100) {
            meter.observe(now, 1000 * now, 0, 1000 * (now + 300), true);
        }
        assertThat(meter.pace(10_000, LIMIT)).isEqualTo(new Pace(300L, 0, LIMIT));
    }

    @Test
    void newcomerLagsUntilARoundIsShort() {
        meter.observe(1000, 10, 0, 100, true);
        assertThat(meter.pace(1000, LIMIT).lag()).isNull();
        meter.observe(9000, 100, 0, 110, true);
        assertThat(meter.pace(9000, LIMIT)).isEqualTo(new Pace(9000L, 0, LIMIT));
        meter.observe(9900, 110, 0, 111, true);
        assertThat(meter.pace(9900, LIMIT).keepsUp()).isTrue();
    }

    @Test
    void followerThatHoldsUpTheCommitsStallsButDoesNotLag() {
        meter.observe(1000, 100, 0, 100, false);
        meter.observe(4000, 100, 0, 100, true);
        assertThat(meter.pace(4000, LIMIT)).isEqualTo(new Pace(0L, 3000, LIMIT));
    }
}
