package io.raftd.storage;

import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.SnapshotPolicy;
import io.raftd.node.port.Archive;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.storage.archive.ArchiveDirectory;
import io.raftd.storage.archive.Retention;
import io.raftd.storage.file.ArchivedFiles;
import io.raftd.storage.file.DiskSurvey;
import io.raftd.storage.log.SegmentHeader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Runs the archive and the snapshot policy through days of simulated time, with default settings.
 * One entry stands for all writes of ten minutes, and the files are padded to their real sizes.
 */
class ArchiveRetentionTest {
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final long TICK_MS = HOUR / 6;

    /** A value of 1 KiB, with its key, its session and the record's header. */
    private static final long WRITE_BYTES = 1024 + 128;

    private final SparseFiles disk = new SparseFiles();
    private final Deque<SegmentHeader> segments = new ArrayDeque<>();
    private final DiskSurvey survey = new DiskSurvey();
    private Archive archive = start();
    private Entry last = GENESIS;
    private long nowMs = GENESIS.wallTimeMs();
    private @Nullable String snapshot;
    private long writesSinceSnapshot;

    private long stateBytes;
    private long writesPerSecond;
    private long backupIntervalMs = Long.MAX_VALUE;

    /** What the last {@link #run} has seen at its worst. */
    private long minRetentionMs;

    private long minFreeBytes;
    private long maxArchiveBytes;
    private boolean warned;

    private Archive start() {
        return new ArchiveDirectory(
                disk, new Retention(Duration.ofDays(1), 0), survey, () -> false);
    }

    /** Sets up a node that has just joined, and has received a snapshot. */
    private void join(long state, long writes, long freeBytes) throws IOException {
        stateBytes = state;
        survey.expectOwn(state);
        writesPerSecond = writes;
        beginSegment();
        takeSnapshot();
        disk.leaveFree(freeBytes);
    }

    private void beginSegment() throws IOException {
        SegmentHeader header =
                new SegmentHeader(CLUSTER, last.index() + 1, last.crc(), last.term(), false, 1);
        segments.add(header);
        disk.create(header.file());
        disk.append(header.file(), header.encode(), 0);
    }

    private void write(long writes) throws IOException {
        if (disk.size(segments.getLast().file()) >= DataDirectory.Options.DEFAULT.segmentSize()) {
            beginSegment();
        }
        Entry.Place place = new Entry.Place(last.index() + 1, 1, last.crc(), nowMs, nowMs);
        last = Entry.encode(EntryType.NOOP, place, new byte[0]);
        disk.append(segments.getLast().file(), last.buffer(), writes * WRITE_BYTES);
        writesSinceSnapshot += writes;
    }

    /** Writes a snapshot, and moves the older one and the sealed segments to the archive. */
    private void takeSnapshot() throws IOException {
        PeerSnapshot taken = PeerSnapshot.of(CLUSTER, PeerSnapshot.point(last), out -> {});
        disk.create(taken.file());
        disk.append(taken.file(), taken.bytes(), stateBytes);
        if (snapshot != null && !snapshot.equals(taken.file())) {
            ArchivedFiles.moveOrDelete(disk, snapshot, ArchivedFiles.snapshot(snapshot));
        }
        snapshot = taken.file();
        writesSinceSnapshot = 0;
        while (segments.size() > 1) {
            SegmentHeader sealed = segments.remove();
            long lastIndex = segments.getFirst().firstIndex() - 1;
            ArchivedFiles.moveOrDelete(
                    disk, sealed.file(), ArchivedFiles.segment(sealed.firstIndex(), lastIndex));
        }
    }

    private void run(long durationMs) throws IOException {
        minRetentionMs = Long.MAX_VALUE;
        minFreeBytes = Long.MAX_VALUE;
        maxArchiveBytes = 0;
        warned = false;
        for (long end = nowMs + durationMs; nowMs < end; ) {
            nowMs += TICK_MS;
            if (writesPerSecond > 0) {
                write(writesPerSecond * TICK_MS / 1000);
            }
            if ((nowMs - GENESIS.wallTimeMs()) % backupIntervalMs == 0
                    || SnapshotPolicy.DEFAULT.isDue(
                            writesSinceSnapshot, writesSinceSnapshot * WRITE_BYTES, stateBytes)) {
                takeSnapshot();
            }
            minFreeBytes = Math.min(minFreeBytes, disk.freeBytes());
            archive.prune(nowMs);
            observe();
        }
    }

    private void observe() throws IOException {
        long retentionMs = nowMs - archive.retained(last.index()).bases().get(0).wallTimeMs();
        assertThat(usage().retentionMs()).isEqualTo(retentionMs);
        minRetentionMs = Math.min(minRetentionMs, retentionMs);
        maxArchiveBytes = Math.max(maxArchiveBytes, usage().bytes());
        warned |= usage().lacksSpace();
    }

    private Archive.Usage usage() {
        return Objects.requireNonNull(archive.usage());
    }

    private void assertAlwaysReachesADay() throws IOException {
        run(DAY);
        assertThat(warned).as("a warning on the first day").isFalse();
        run(6 * DAY);
        assertThat(minRetentionMs).isGreaterThanOrEqualTo(DAY);
        assertThat(warned).isFalse();
    }

    @Test
    void twoGibibytesAndTenWritesASecondReachBackADay() throws IOException {
        join(2 * GIB, 10, 50 * GIB);
        assertAlwaysReachesADay();
        assertThat(maxArchiveBytes).isLessThan(5 * GIB);
    }

    @Test
    void soDoTheyWithABackupEveryHour() throws IOException {
        backupIntervalMs = HOUR;
        join(2 * GIB, 10, 50 * GIB);
        assertAlwaysReachesADay();
        assertThat(maxArchiveBytes).isLessThanOrEqualTo(50 * GIB / 4);
    }

    @Test
    void hourlyBackupsCostNoRetentionWhereOnlyTwoSnapshotsFit() throws IOException {
        backupIntervalMs = HOUR;
        join(2 * GIB, 10, 26 * GIB);
        assertAlwaysReachesADay();
    }

    @Test
    void aSmallStateWithManyWritesReachesBackADay() throws IOException {
        join(20 * MIB, 60, 50 * GIB);
        assertAlwaysReachesADay();
    }

    @Test
    void aQuietClusterIsNeverWarnedAbout() throws IOException {
        backupIntervalMs = DAY;
        join(2 * GIB, 0, 50 * GIB);
        assertAlwaysReachesADay();
    }

    @Test
    void aLogThatIsTooLargeLosesRetentionInStepsAndWithAWarning() throws IOException {
        join(20 * MIB, 300, 500 * GIB);
        run(DAY);
        run(DAY);
        assertThat(minRetentionMs).isBetween(4 * HOUR, 8 * HOUR);
        assertThat(maxArchiveBytes).isLessThan(9 * GIB);
        assertThat(usage().lacksSpace()).isTrue();
        assertThat(usage().diskLimits()).isFalse();

        writesPerSecond = 10;
        run(DAY + HOUR);
        assertThat(usage().lacksSpace()).isFalse();
    }

    @Test
    void aNearlyFullDiskWarnsBeforeRetentionIsLostAndKeepsItsSpace() throws IOException {
        join(2 * GIB, 10, 6 * GIB);
        run(HOUR);
        assertThat(usage().lacksSpace()).isTrue();
        assertThat(usage().diskLimits()).isTrue();
        run(6 * DAY);
        assertThat(minRetentionMs).isZero();
        assertThat(minFreeBytes).isGreaterThan(GIB);

        archive = start();
        run(TICK_MS);
        assertThat(warned).as("after a restart").isTrue();
    }
}
