package io.raftd.storage;

import static io.raftd.storage.TestDirectory.all;
import static io.raftd.storage.TestDirectory.open;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.acceptance.Case;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.archive.Retention;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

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
                .as("the disk does not count as full while the active segment has room")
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
    void appendWithoutSpaceFailsUntilRestart() {
        d.idle();
        d.files.space().limit(d.files.used());
        List<Entry> large = TestRecords.entries(d.log.get(0), 1, 1, 200_000);
        StorageFailure first = failure(() -> d.storage().persist(TestRecords.write(large)));
        assertThat(first.kind()).isEqualTo(Kind.FAILED);
        assertThat(first)
                .hasMessageStartingWith("cannot write " + TestDirectory.FIRST)
                .hasMessageEndingWith("no space left; next: free some space, then start again");
        assertThat(failure(() -> d.storage().read(1, 1))).isSameAs(first);
        assertThat(all(open(d.files.killed()))).isEqualTo(d.log);
        assertThat(all(open(d.files.powerLost()))).isEqualTo(d.log);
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

    @Test
    void bootstrapWithoutSpaceFailsAndLeavesNoCluster() {
        CrashableFiles files = new CrashableFiles();
        DataDirectory storage = open(files).storage();
        files.space().limit(10_000);
        assertThat(failure(() -> storage.form(TestRecords.CLUSTER, TestRecords.GENESIS))
                        .kind())
                .isEqualTo(Kind.FAILED);
        files.space().limit(Long.MAX_VALUE);
        assertThat(open(files.killed()).recovered().cluster()).isNull();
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
