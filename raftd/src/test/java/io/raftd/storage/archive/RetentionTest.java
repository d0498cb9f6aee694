package io.raftd.storage.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.Archive;
import io.raftd.storage.archive.Inventory.LogFile;
import io.raftd.storage.archive.Inventory.StateFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks which archived files are deleted, for a node that takes a snapshot every 100 entries. */
class RetentionTest {
    private static final long HOUR = 3_600_000;
    private static final long MIB = 1 << 20;
    private static final long PLENTY = 1L << 40;
    private static final Retention DAY = new Retention(Duration.ofHours(24), 1024 * MIB);

    /** Has a snapshot of 10 MiB at each of the hours, with a segment before the next one. */
    private static Inventory node(long segmentMib, int... hours) {
        List<LogFile> segments = new ArrayList<>();
        List<StateFile> snapshots = new ArrayList<>();
        for (int i = 0; i < hours.length; i++) {
            boolean archived = i < hours.length - 1;
            long index = 100L * (i + 1);
            snapshots.add(new StateFile(
                    "snap" + hours[i],
                    new Archive.Base(index, 1, 10 * MIB, hours[i] * HOUR),
                    0,
                    archived));
            segments.add(new LogFile(
                    "log" + hours[i],
                    index + 1,
                    archived ? index + 100 : Long.MAX_VALUE,
                    archived ? segmentMib * MIB : 0));
        }
        return new Inventory(segments, snapshots, List.of());
    }

    @Test
    void keepsTheNewestSnapshotThatIsOlderThanTheTime() {
        Inventory node = node(1, 0, 10, 20, 30);
        assertThat(DAY.expired(node, 34 * HOUR - 1, PLENTY)).isEmpty();
        assertThat(DAY.expired(node, 34 * HOUR, PLENTY)).containsExactly("snap0", "log0");
        assertThat(DAY.expired(node, 54 * HOUR, PLENTY))
                .containsExactly("snap0", "snap10", "snap20", "log0", "log10", "log20");
    }

    @Test
    void dropsSnapshotsThatAddNoReach() {
        assertThat(DAY.expired(node(1, 0, 1, 5, 6, 7, 8), 8 * HOUR, PLENTY))
                .containsExactly("snap1", "snap5", "snap7");
    }

    @Test
    void shrinksToItsSizeOneStepAtATime() {
        assertThat(DAY.expired(node(300, 0, 1, 2, 3), 3 * HOUR, PLENTY)).isEmpty();
        assertThat(DAY.expired(node(300, 0, 1, 2, 3, 4), 4 * HOUR, PLENTY))
                .containsExactly("snap0", "log0");
    }

    @Test
    void givesRoomBackBeforeTheDiskIsFull() {
        Inventory node = node(100, 0, 10, 20);
        long enough = Retention.RESERVE + 20 * MIB;
        assertThat(DAY.expired(node, 20 * HOUR, enough)).isEmpty();
        assertThat(DAY.expired(node, 20 * HOUR, enough - 1)).containsExactly("snap0", "log0");
        assertThat(DAY.expired(node, 20 * HOUR, 0))
                .containsExactly("snap0", "snap10", "log0", "log10");
    }

    @Test
    void withoutRetentionDeletesTheArchiveAndNothingElse() {
        assertThat(Retention.NONE.expired(node(1, 5, 6), 0, PLENTY))
                .containsExactly("snap5", "log5");
    }
}
