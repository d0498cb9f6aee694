package io.raftd.protocol.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests when a backup counts as overdue. */
class BackupAgeTest {
    private static final long DAY = 86_400_000;
    private static final long NOW = 100 * DAY;

    private static Status node(long interval, long made, long awaited) {
        return Status.newBuilder()
                .setWallTimeMs(NOW)
                .setBackupIntervalMs(interval)
                .setBackupTimeMs(made)
                .setBackupAwaitedMs(awaited)
                .build();
    }

    private static List<String> problems(Status... nodes) {
        return Stream.ofNullable(BackupAge.warning(List.of(nodes))).toList();
    }

    @Test
    void backupIsOverdueAfterTwiceTheInterval() {
        assertThat(problems(node(DAY, NOW - 2 * DAY, 0))).isEmpty();
        assertThat(problems(node(DAY, NOW - 2 * DAY - 1, 0)))
                .containsExactly("the last good backup is 2d old; one is due every 24h");
    }

    @Test
    void firstBackupGetsTheSameTime() {
        assertThat(problems(node(DAY, 0, NOW - DAY))).isEmpty();
        assertThat(problems(node(DAY, 0, NOW - 3 * DAY)))
                .containsExactly("no backup has been made for 3d; one is due every 24h");
    }

    @Test
    void newestBackupOfAnyNodeCounts() {
        assertThat(problems(node(DAY, DAY, 0), node(DAY, 0, DAY), node(0, NOW, 0)))
                .isEmpty();
    }

    @Test
    void nothingIsDueWithoutAnInterval() {
        assertThat(problems(node(0, 1, 0))).isEmpty();
    }
}
