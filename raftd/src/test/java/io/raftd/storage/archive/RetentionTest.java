package io.raftd.storage.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.Archive;
import io.raftd.storage.archive.Inventory.LogFile;
import io.raftd.storage.archive.Inventory.StateFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
                    archived ? segmentMib * MIB : 0,
                    archived));
        }
        return new Inventory(segments, snapshots, List.of());
    }

    private static List<String> expired(
            Retention retention, Inventory node, long nowMs, long spareBytes, Long... pinned) {
        return retention
                .plan(
                        node,
                        new Retention.Conditions(nowMs, spareBytes, PLENTY, Set.of(pinned), false))
                .expired();
    }

    @Test
    void dropsIntermediateSnapshotsBeforeAnyRetention() {
        Retention small = new Retention(DAY.time(), 25 * MIB);
        assertThat(expired(small, node(1, 0, 6, 12, 18, 19), 19 * HOUR, PLENTY))
                .containsExactly("snap12", "snap18");
    }

    @Test
    void aPinOutlastsTheTimeAndTheSizeButNotTheDisk() {
        Retention small = new Retention(DAY.time(), MIB);
        Inventory node = node(1, 0, 10, 20);
        assertThat(expired(small, node, 99 * HOUR, PLENTY, 200L)).containsExactly("snap0", "log0");
        assertThat(expired(small, node, 99 * HOUR, 0, 200L)).contains("snap10", "log10");
    }

    @Test
    void keepsTheNewestSnapshotThatIsOlderThanTheTime() {
        Inventory node = node(1, 0, 10, 20, 30);
        assertThat(expired(DAY, node, 34 * HOUR - 1, PLENTY)).isEmpty();
        assertThat(expired(DAY, node, 34 * HOUR, PLENTY)).containsExactly("snap0", "log0");
        assertThat(expired(DAY, node, 54 * HOUR, PLENTY))
                .containsExactly("snap0", "snap10", "snap20", "log0", "log10", "log20");
    }

    @Test
    void dropsSnapshotsThatAddNoRetention() {
        assertThat(expired(DAY, node(1, 0, 1, 5, 6, 7, 8), 8 * HOUR, PLENTY))
                .containsExactly("snap1", "snap5", "snap7");
    }

    @Test
    void shrinksToItsSizeOneStepAtATime() {
        assertThat(expired(DAY, node(300, 0, 1, 2, 3), 3 * HOUR, PLENTY)).isEmpty();
        assertThat(expired(DAY, node(300, 0, 1, 2, 3, 4), 4 * HOUR, PLENTY))
                .containsExactly("snap0", "log0");
    }

    @Test
    void givesSpaceBackBeforeTheDiskIsFull() {
        Inventory node = node(100, 0, 10, 20);
        long enough = 220 * MIB;
        assertThat(expired(DAY, node, 20 * HOUR, enough)).isEmpty();
        assertThat(expired(DAY, node, 20 * HOUR, enough - 1)).containsExactly("snap0", "log0");
        assertThat(expired(DAY, node, 20 * HOUR, 0))
                .containsExactly("snap0", "snap10", "log0", "log10");
    }

    @Test
    void withoutRetentionDeletesTheArchiveAndNothingElse() {
        assertThat(expired(Retention.NONE, node(1, 5, 6), 0, PLENTY))
                .containsExactly("snap5", "log5");
    }
}
