package io.raftd.storage;

import static io.raftd.storage.TestDirectory.all;
import static io.raftd.storage.TestDirectory.open;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.acceptance.Case;
import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.DiskPlans;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Write;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.FreeSpace;
import io.raftd.sim.files.FreeSpace.Shortage;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.archive.Retention;
import io.raftd.storage.file.DataFiles.NoSpaceException;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskSurvey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how the storage handles a full disk, I/O errors and failed fsyncs. */
class FullDiskTest {
    private final TestDirectory d = new TestDirectory();

    private StorageFailure failure(Runnable action) {
        return catchThrowableOfType(StorageFailure.class, action::run);
    }

    @Case("S42")
    @Test
    void reportsFullDiskAndRecoversWhenSpaceIsFreed() {
        d.append(1, 10).idle();
        d.files.space().limit(d.files.used());
        assertThat(d.storage().isFull()).isFalse();
        while (!d.storage().isFull()) {
            d.append(1, 1000).idle();
        }
        d.append(5, 1000);
        d.storage().persist(TestRecords.write(new HardState(2, TestRecords.N2), List.of()));
        assertThat(d.storage().read(1, Integer.MAX_VALUE)).isEqualTo(d.log);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log);
        d.idle();
        assertThat(d.storage().isFull()).isTrue();
        d.files.space().limit(Long.MAX_VALUE);
        d.idle();
        assertThat(d.storage().isFull()).isFalse();
    }

    @Test
    void emptyNodeThatIsNotFullCanCreateItsLog() {
        int formed = 0;
        for (long free = 0; free < 3 << 20; free += 100_000) {
            CrashableFiles files = new CrashableFiles();
            DataDirectory storage = DataDirectories.open(
                            files,
                            "n1",
                            new DataDirectory.Options(64 << 20, Retention.NONE),
                            TestRecords.ids(1))
                    .storage();
            files.space().limit(files.used() + free);
            storage.idle();
            if (!storage.isFull()) {
                storage.form(TestRecords.CLUSTER, null);
                formed++;
            }
        }
        assertThat(formed).isPositive();
    }

    @Test
    void writeThatStillFitsDoesNotEndTheAlarm() {
        d.append(1, 10).idle().idle().idle().idle();
        d.files.space().limit(d.files.used());
        while (!d.storage().isFull()) {
            d.append(1, 100).idle();
        }
        assertThat(d.append(1, 100).storage().isFull()).isTrue();
        assertThat(d.append(1, 2000).storage().isFull()).isTrue();
    }

    @Case("S42")
    @Test
    void keepsActiveSegmentWhenNewSegmentDoesNotFit() {
        for (int i = 0; i < 11; i++) {
            d.append(1, 5_000).idle();
        }
        d.files.space().limit(d.files.used() + 3000);
        d.append(2, 5_000);
        assertThat(d.storage().isFull())
                .as("the disk does not count as full while the active segment has space")
                .isFalse();
        d.append(1, 5_000);
        assertThat(d.files.list("log")).hasSize(1);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log);
        d.files.space().limit(Long.MAX_VALUE);
        d.idle();
        d.append(1, 5_000);
        assertThat(d.files.list("log")).hasSize(2);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log);
    }

    /**
     * The log normally notices a full disk when it preallocates space. It does not preallocate for
     * large batches, so it must check the free space instead.
     */
    @Case("S42")
    @Test
    void reportsFullWhileLargeBatchStillFits() {
        d.files.space().limit(d.files.used() + 100_000);
        while (!d.storage().isFull()) {
            d.append(1, 6_000);
        }
        assertThat(d.files.freeBytes()).isGreaterThan(6_000);
        d.append(1, 6_000);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log);
    }

    /**
     * On file systems such as btrfs, preallocating with zeros reserves no space. Pending writes
     * therefore need free space on the disk.
     */
    @Case("S42")
    @Test
    void reportsFullEarlyOnCopyOnWriteFileSystem() {
        d.files.space().reserveNothing();
        d.append(1, 10).idle().idle().idle().idle();
        d.files.space().limit(d.files.used() + 20_000);
        d.append(1, 10).idle();
        assertThat(d.storage().isFull()).isTrue();
        d.files.space().limit(Long.MAX_VALUE);
        d.idle();
        assertThat(d.storage().isFull()).isFalse();
    }

    @Case("S42")
    @Test
    void appendWithoutSpaceCanBeRepeated() {
        d.idle();
        d.files.space().limit(d.files.used());
        List<Entry> large = TestRecords.entries(d.log.get(0), 1, 1, 200_000);
        StorageFailure first = failure(() -> d.storage().persist(TestRecords.write(large)));
        assertThat(first.kind()).isEqualTo(Kind.FAILED);
        assertThat(first)
                .hasMessageStartingWith("cannot write " + TestDirectory.FIRST)
                .hasMessageEndingWith("no space left; next: free some space, then start again");
        assertThat(first.isFull()).isTrue();
        assertThat(d.storage().isFull()).isTrue();
        assertThat(d.storage().read(1, Integer.MAX_VALUE)).isEqualTo(d.log);
        assertThat(all(open(d.files.killed()))).isEqualTo(d.log);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log);

        int operations = d.files.operations();
        assertThat(failure(() -> d.storage().persist(TestRecords.write(large))).isFull())
                .isTrue();
        assertThat(d.files.operations())
                .as("a hopeless attempt writes nothing")
                .isEqualTo(operations);

        d.files.space().limit(Long.MAX_VALUE);
        d.storage().persist(TestRecords.write(large));
        d.log.addAll(large);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log);
    }

    /** The batch spans several segments, and each attempt gets a little further. */
    @Case("S42")
    @ParameterizedTest
    @EnumSource(Shortage.class)
    void diskMayFillAtAnyByteOfABatch(Shortage shortage) {
        for (long free = 0; free < 450_000; free += 7_001) {
            TestDirectory t = new TestDirectory().append(3, 500);
            List<Entry> more = TestRecords.entries(TestRecords.last(t.log), 2, 9, 25_000);
            List<Write> writes = TestRecords.write(new HardState(2, TestRecords.N2), more);
            int acknowledged = t.log.size();
            t.log.addAll(more);
            for (long left : List.of(free, free / 3, FreeSpace.AMPLE)) {
                t.files.space().setFree(left, shortage, () -> {});
                StorageFailure failure = failure(() -> t.storage().persist(writes));
                assertThat(failure == null || failure.isFull() && left <= free).isTrue();
                acknowledged = failure == null ? t.log.size() : acknowledged;
                t.storage().probe();
                assertThat(t.storage().checkFiles().losses()).isEmpty();
                List<Entry> found = all(open(t.files.powerLost(new Random(free))));
                assertThat(found)
                        .hasSizeGreaterThanOrEqualTo(acknowledged)
                        .isEqualTo(t.log.subList(0, found.size()));
            }
        }
    }

    @Case("S42")
    @Test
    void fullCopyOnWriteDiskNeverTearsBothCopiesOfTheHardState() {
        for (long term = 2; term < 40; term++) {
            d.files
                    .space()
                    .setFree(term % 3 == 0 ? HardStateFile.COPY : 0, Shortage.TOTAL, () -> {});
            List<Write> vote = TestRecords.write(new HardState(term, TestRecords.N2), List.of());
            failure(() -> d.storage().persist(vote));
            assertThat(open(d.files.killed()).recovered().hardState().term()).isPositive();
        }
    }

    /** The kernel may have dropped the data, so that a second fsync would prove nothing. */
    @Case("S41")
    @Test
    void fsyncThatFindsTheDiskFullIsPermanent() {
        d.files.faults().watch((operation, file) -> {
            if (operation == Operation.FSYNC) {
                throw new NoSpaceException(file, new IOException("No space left on device"));
            }
        });
        StorageFailure failure = failure(() -> d.append(1, 1));
        assertThat(failure.isFull()).isFalse();
        assertThat(failure(() -> d.storage().idle())).isSameAs(failure);
    }

    @Case("S42")
    @Test
    void acceptedEntriesTakeTheBallastWhenLargeBatchesHaveUsedUpTheZeros() {
        for (int round = 0; round < 2; round++) {
            d.files.space().limit(Long.MAX_VALUE);
            for (int i = 0; i < 4; i++) {
                d.append(1, 5000);
            }
            assertThat(d.storage().isFull()).isFalse();
            d.files.space().limit(d.files.used());
            assertThat(d.append(1, 5000).storage().isFull()).isTrue();
            d.append(2, 5000);
            assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log);
        }
    }

    @Test
    void noEntryWaitsForAnFsyncOfTheBallast() {
        for (int i = 0; i < 4; i++) {
            d.append(1, 5000);
        }
        assertThat(d.files.bytes(DirectoryLayout.BALLAST)).isNotEmpty();
        assertThat(d.files.powerLost().image().getOrDefault(DirectoryLayout.BALLAST, new byte[0]))
                .isEmpty();
    }

    @Test
    void acceptedEntriesDisplaceTheArchiveAndThenTheOldestHistory() throws IOException {
        d.files.createDirectory("archive");
        d.files.createDirectory("history");
        for (String file : List.of(
                "archive/1.log", "history/1.history", "history/2.history", "history/3.history")) {
            d.files.create(file);
            d.files.write(file, 0, ByteBuffer.allocate(120_000));
        }
        d.files.space().limit(d.files.used());
        d.append(1, 200_000);
        assertThat(d.files.list("archive")).isEmpty();
        assertThat(d.files.list("history")).containsExactly("2.history", "3.history");
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log);
    }

    @Case("S51")
    @Test
    void capacityRisesWithTheDiskAndOutlastsAShortage() throws IOException {
        DiskSurvey survey = new DiskSurvey();
        List<Long> capacities = new ArrayList<>();
        for (long freeMib : new long[] {48, 0, 0, 900, 48, 1024, 1024}) {
            d.files.space().setFree(freeMib << 20);
            survey.measure(d.files);
            capacities.add(survey.capacity().shared() >> 20);
        }
        assertThat(capacities).containsExactly(12L, 12L, 12L, 12L, 12L, 12L, 448L);
    }

    @Test
    void logOnASmallDiskLimitsOnlyItself() throws IOException {
        d.files.mount("log", 256 << 20);
        DiskSurvey survey = d.idle().storage().survey();
        survey.expectOwn(10L << 30);
        DiskPlans plans = survey.measure(d.files);
        assertThat(plans.tightest()).isEqualTo(plans.log());
        assertThat(plans.log().neededBytes()).isLessThan(plans.log().freeBytes());
        assertThat(plans.log().logLimit()).isBetween(100L << 20, 256L << 20);
        assertThat(plans.history().historyLimit()).isEqualTo(DiskPlan.MAX_HISTORY_BYTES);
        assertThat(requireNonNull(d.storage().stats()).freeBytes()).isEqualTo(256 << 20);

        survey.wasOutdated();
        d.append(1, 10);
        assertThat(survey.refresh(d.files)).isSameAs(plans);
        assertThat(survey.wasOutdated()).as("a write calls for a survey").isFalse();
    }

    @Test
    void smallDiskOfTheSnapshotsIsReportedAndLeavesTheLogAlone() throws IOException {
        d.files.mount("snapshots", 100 << 20);
        d.storage().survey().expectOwn(80 << 20);
        DiskPlans plans = d.storage().survey().measure(d.files);
        assertThat(plans.tightest().neededBytes())
                .isGreaterThan(plans.tightest().freeBytes());
        assertThat(plans.log().logLimit()).isGreaterThan(FreeSpace.AMPLE / 2);
    }

    @Test
    void acceptedEntriesDisplaceNothingOnAnotherDisk() throws IOException {
        d.files.createDirectory("archive");
        d.files.create("archive/1.log");
        d.files.mount("archive", FreeSpace.AMPLE);
        d.files.space().setFree(0);
        assertThat(failure(() -> d.append(1, 200_000)).isFull()).isTrue();
        assertThat(d.files.list("archive")).hasSize(1);
    }

    @Test
    void bootstrapWithoutSpaceLeavesNoClusterAndCanBeRepeated() {
        CrashableFiles files = new CrashableFiles();
        DataDirectory storage = open(files).storage();
        files.space().limit(10_000);
        assertThat(failure(() -> storage.form(TestRecords.CLUSTER, TestRecords.GENESIS))
                        .kind())
                .isEqualTo(Kind.FAILED);
        files.space().limit(Long.MAX_VALUE);
        assertThat(open(files.killed()).recovered().cluster()).isNull();
        storage.form(TestRecords.CLUSTER, TestRecords.GENESIS);
        assertThat(all(open(files.powerLost()))).containsExactly(TestRecords.GENESIS);
    }

    /** After a failure the storage touches no file again. A restart finds the acknowledged data. */
    @Case("S41")
    @Test
    void everyIoFailureIsPermanent() {
        List<Operation> failed = new ArrayList<>();
        boolean more = true;
        for (int n = 1; more; n++) {
            TestDirectory t = new TestDirectory();
            int at = t.files.operations() + n;
            t.files.faults().watch((operation, file) -> {
                if (t.files.operations() == at) {
                    failed.add(operation);
                    throw new IOException("Input/output error");
                }
            });
            StorageFailure failure = failure(() -> {
                t.append(2, 30_000).idle().append(2, 30_000);
                t.storage()
                        .persist(TestRecords.write(
                                new HardState(2, null),
                                TestRecords.entries(t.log.get(1), 2, 1, 5)));
            });
            more = failure != null;
            if (more) {
                assertThat(failure.kind()).isEqualTo(Kind.FAILED);
                assertThat(failure)
                        .hasMessageContaining(
                                "Input/output error; next: check the disk, then start again");
                assertThat(failure(() -> t.storage().idle())).isSameAs(failure);
                assertThat(failure(() -> t.append(1, 1))).isSameAs(failure);
                assertThat(t.files.operations()).isEqualTo(at);
                List<Entry> found = all(open(t.files.powerLost()));
                int kept = Math.min(2, t.log.size());
                assertThat(found.subList(0, kept)).isEqualTo(t.log.subList(0, kept));
            }
        }
        assertThat(failed)
                .contains(
                        Operation.FSYNC,
                        Operation.WRITE,
                        Operation.CREATE,
                        Operation.RENAME,
                        Operation.DELETE,
                        Operation.TRUNCATE,
                        Operation.FSYNC_DIRECTORY);
    }

    /**
     * After a failed fsync, the kernel may treat cached pages as clean although they never reached
     * the disk. Recovery can read such data, but must write it again before relying on it.
     */
    @Case("S41")
    @Test
    void recoveryRewritesEntriesAfterFailedFsync() {
        d.idle().idle().idle().idle();
        failFsyncs();
        List<Entry> more = TestRecords.entries(TestRecords.last(d.log), 1, 3, 15_000);
        assertThat(failure(() -> d.storage().persist(TestRecords.write(more)))).isNotNull();
        recoversDurably(more);
    }

    /**
     * When two batches are written back to back, the second starts with an
     * {@link io.raftd.storage.log.FsyncMark}. This marker records that the first batch is durable.
     * Recovery must rewrite the marker as well as the entries.
     */
    @Case("S41")
    @Test
    void recoveryRewritesBatchMarkAfterFailedFsync() {
        d.append(1, 500);
        failFsyncs();
        List<Entry> more = TestRecords.entries(TestRecords.last(d.log), 1, 3, 500);
        assertThat(failure(() -> d.storage().persist(TestRecords.write(more)))).isNotNull();
        recoversDurably(more);
    }

    @Case("S41")
    @Test
    void recoveryRewritesIdleMarkAfterFailedFsync() {
        d.append(1, 500);
        failFsyncs();
        assertThat(failure(() -> d.storage().idle())).isNotNull();
        recoversDurably(List.of());
    }

    private void failFsyncs() {
        d.files.faults().watch((operation, file) -> {
            if (operation == Operation.FSYNC) {
                d.files.dropUnsynced(file);
                throw new IOException("Input/output error");
            }
        });
    }

    /**
     * Checks that the log ends with the given entries after a restart, and that they survive
     * further writes and a power loss.
     */
    private void recoversDurably(List<Entry> more) {
        d.log.addAll(more);
        CrashableFiles image = d.files.killed();
        Opened again = open(image);
        assertThat(all(again)).isEqualTo(d.log);
        assertThat(all(open(image.powerLost()))).isEqualTo(d.log);
        List<Entry> later = TestRecords.entries(TestRecords.last(d.log), 1, 3, 100);
        again.storage().persist(TestRecords.write(later));
        again.storage().close();
        d.log.addAll(later);
        assertThat(all(open(image.powerLost()))).isEqualTo(d.log);
    }

    /** A power loss must not undo the term and vote that a restarted node has acted on. */
    @Case("S41")
    @Test
    void recoveryRewritesHardStateAfterFailedFsync() {
        failFsyncs();
        HardState next = new HardState(4, TestRecords.N2);
        assertThat(failure(() -> d.storage().persist(TestRecords.write(next, List.of()))))
                .isNotNull();
        CrashableFiles image = d.files.killed();
        assertThat(open(image).recovered().hardState()).isEqualTo(next);
        assertThat(open(image.powerLost()).recovered().hardState()).isEqualTo(next);
    }

    @Test
    void closingAfterAFailureTouchesNothing() {
        d.files.faults().watch((operation, file) -> {
            throw new IOException("gone");
        });
        assertThat(failure(() -> d.append(1, 1))).isNotNull();
        int operations = d.files.operations();
        d.storage().close();
        assertThat(d.files.operations()).isEqualTo(operations);
    }
}
