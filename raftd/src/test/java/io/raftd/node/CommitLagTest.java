package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests when a node counts as having caught up with the leader. */
class CommitLagTest {
    private final CommitLag commitLag = new CommitLag(0);

    private boolean caughtUp(long now, long committed, long applied) {
        commitLag.observe(now, committed, applied);
        return commitLag.isCaughtUp(now);
    }

    @Test
    void startedNodeMustFirstApplyWhatItMissed() {
        assertThat(caughtUp(1, 100, 10)).isFalse();
        assertThat(caughtUp(2, 110, 99)).isFalse();
        assertThat(caughtUp(3, 120, 100)).isTrue();
        assertThat(commitLag.entries()).isEqualTo(20);
    }

    @Test
    void nodeThatStopsApplyingFallsBehindAfterTheTolerance() {
        assertThat(caughtUp(0, 100, 100)).isTrue();
        assertThat(caughtUp(1, 101, 100)).isTrue();
        assertThat(caughtUp(CommitLag.TOLERANCE - 1, 200, 100)).isTrue();
        assertThat(caughtUp(CommitLag.TOLERANCE, 200, 100)).isFalse();
        assertThat(caughtUp(2 * CommitLag.TOLERANCE, 300, 101)).isFalse();
        assertThat(caughtUp(3 * CommitLag.TOLERANCE, 300, 300)).isTrue();
    }
}
