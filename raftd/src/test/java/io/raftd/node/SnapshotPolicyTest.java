package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SnapshotPolicyTest {
    private static final long MIB = 1 << 20;

    private final SnapshotPolicy policy = SnapshotPolicy.DEFAULT;

    @Test
    void smallStateKeepsTheThresholds() {
        assertThat(policy.isDue(999_999, 256 * MIB - 1, MIB)).isFalse();
        assertThat(policy.isDue(1_000_000, 0, 256 * MIB)).isTrue();
        assertThat(policy.isDue(1, 256 * MIB, 256 * MIB)).isTrue();
    }

    @Test
    void thresholdsGrowWithALargeSnapshot() {
        assertThat(policy.isDue(7_999_999, 2047 * MIB, 2048 * MIB)).isFalse();
        assertThat(policy.isDue(8_000_000, 0, 2048 * MIB)).isTrue();
        assertThat(policy.isDue(1, 2048 * MIB, 2048 * MIB)).isTrue();
    }
}
