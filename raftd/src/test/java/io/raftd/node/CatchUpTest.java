package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests when a node counts as caught up. */
class CatchUpTest {
    private final CatchUp catchUp = new CatchUp(0);

    private boolean caughtUp(long now, long committed, long applied) {
        catchUp.observe(now, committed, applied);
        return catchUp.isCaughtUp(now);
    }

    @Test
    void startedNodeMustFirstApplyWhatItMissed() {
        assertThat(caughtUp(1, 100, 10)).isFalse();
        assertThat(caughtUp(2, 110, 99)).isFalse();
        assertThat(caughtUp(3, 120, 100)).isTrue();
        assertThat(catchUp.lag()).isEqualTo(20);
    }

    @Test
    void nodeThatStopsApplyingFallsBehindAfterTheTolerance() {
        assertThat(caughtUp(0, 100, 100)).isTrue();
        assertThat(caughtUp(1, 101, 100)).isTrue();
        assertThat(caughtUp(CatchUp.TOLERANCE - 1, 200, 100)).isTrue();
        assertThat(caughtUp(CatchUp.TOLERANCE, 200, 100)).isFalse();
        assertThat(caughtUp(2 * CatchUp.TOLERANCE, 300, 101)).isFalse();
        assertThat(caughtUp(3 * CatchUp.TOLERANCE, 300, 300)).isTrue();
    }
}
