package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckpointsTest {
    @ParameterizedTest
    @ValueSource(ints = {5, 70, 1000, 30_000})
    void choiceIsRecentAndMostlyOutlastsAMinute(int entriesPerSecond) {
        Checkpoints checkpoints = new Checkpoints();
        long index = 0;
        int changes = 0;
        for (int minute = 1; minute <= 60; minute++) {
            Checkpoint before = checkpoints.chosen();
            while (index < 60L * minute * entriesPerSecond) {
                index += Node.DIGEST_EVERY;
                checkpoints.add(new Checkpoint(index, -index, index * 1000 / entriesPerSecond));
            }
            assertThat(checkpoints.chosen().timeMs())
                    .isGreaterThanOrEqualTo((minute - 10) * 60_000L);
            changes += checkpoints.chosen().equals(before) ? 0 : 1;
        }
        assertThat(changes).isLessThan(15);
    }
}
