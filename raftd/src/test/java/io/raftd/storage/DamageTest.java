package io.raftd.storage;

import static io.raftd.storage.TestDirectory.FIRST;
import static io.raftd.storage.TestDirectory.all;
import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestDirectory.refused;
import static io.raftd.storage.TestRecords.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.management.ThreadMXBean;
import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.SegmentHeader;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the handling of corrupted data in a data directory. Opening the directory must fail with a
 * message that names the file, and must never silently drop the damaged data.
 *
 * <p>The log is a series of files called segments. Between its batches of records are markers
 * ({@link FsyncMark}). Each marker proves that all earlier bytes were fsynced. An invalid record
 * before a marker is therefore damage, not a torn write.
 */
@Tag(Sample.TAG)
class DamageTest {
    private final TestDirectory d = new TestDirectory();
    private String middle = "";

    /** Writes three segments. In the newest segment, every batch is followed by a marker. */
    @BeforeEach
    void fill() {
        d.append(3, 40).append(2, 100).idle().append(2, 29_000).append(1, 20_000);
        middle = d.newest();
        d.append(3, 30_000).append(2, 60).append(2, 70).idle();
        assertThat(d.files.list("log")).hasSize(3);
    }

    private CrashableFiles changed(Consumer<CrashableFiles> change) {
        CrashableFiles image = d.files.powerLost();
        change.accept(image);
        return image;
    }

    private void refusedAtEveryByte(String file, int from, int to, int step) {
        for (int at = from; at < to; at += step * Sample.of(7, 1)) {
            int offset = at;
            StorageFailure failure = refused(
                    changed(image -> image.bytes(file)[offset] ^= (byte) (1 << offset % 8)));
            assertThat(failure).as("%s offset %d", file, offset).isNotNull();
            assertThat(failure.kind()).as("%s offset %d", file, offset).isEqualTo(Kind.CORRUPT);
            assertThat(failure).hasMessageContaining(expectedAdvice(file));
        }
    }

    /**
     * Returns the advice that the error message should give for a damaged file. Restoring a backup
     * is advised only for sealed segments (all but the newest), because they no longer change. A
     * backup of any other file may lack acknowledged data.
     */
    private String expectedAdvice(String file) {
        if (!file.startsWith("log/")) {
            return "; next: move all files out of the data directory, start the node, then:"
                    + " raftctl member replace ID ID; never restore";
        }
        return "; next: raftctl log rebuild --data-dir DIR; "
                + (file.equals(d.newest())
                        ? "never restore"
                        : "or restore the file from a good copy");
    }

    @Case("S38")
    @Test
    void detectsBitFlipAnywhereInSealedSegment() {
        int end = d.files.bytes(FIRST).length;
        int large = d.position(FIRST, d.log.get(6));
        refusedAtEveryByte(FIRST, 0, large + 100, 1);
        refusedAtEveryByte(FIRST, large + 100, end, 211);
        refusedAtEveryByte(FIRST, end - 50, end, 1);
    }

    @Case("S38")
    @Test
    void detectsBitFlipBeforeLastMarkOfNewestSegment() {
        String file = d.newest();
        int large = d.position(file, d.log.get(10));
        int small = d.position(file, d.log.get(12)) - 100;
        int end = d.position(file, d.log.get(15)) + d.log.get(15).length();
        refusedAtEveryByte(file, 0, large + 100, 1);
        refusedAtEveryByte(file, large + 100, small, 211);
        refusedAtEveryByte(file, small, end, 1);
    }

    @Test
    void damagedLengthAllocatesNoMemory() {
        int length = d.position(FIRST, d.log.get(1));
        CrashableFiles longerBy256MiB = changed(image -> image.bytes(FIRST)[length] ^= 0x10);
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(refused(longerBy256MiB).kind()).isEqualTo(Kind.CORRUPT);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(64L << 20);
    }

    @Test
    void bitFlipAfterLastRecordLosesNothing() {
        String file = d.newest();
        int end = d.position(file, d.log.get(15)) + d.log.get(15).length();
        for (int at = end; at < end + 600; at++) {
            int offset = at;
            Opened opened = open(changed(image -> image.bytes(file)[offset] ^= 4));
            assertThat(all(opened)).isEqualTo(d.log);
            assertThat(opened.notes()).hasSize(1);
        }
    }

    /**
     * Truncation removes the marker that followed the remaining records, so the next batch must
     * write a new marker.
     */
    @Test
    void detectsDamageBeforeTruncationPoint() {
        d.storage().persist(TestRecords.write(TestRecords.entries(d.log.get(14), 1, 1, 80)));
        String file = d.newest();
        int from = d.position(file, d.log.get(12));
        refusedAtEveryByte(
                file, from, d.position(file, d.log.get(14)) + d.log.get(14).length(), 1);
    }

    /**
     * The log ends with a marker. The first append after reopening writes a second marker directly
     * after it.
     */
    @Test
    void detectsBitFlipInMarkFollowedByAnotherMark() {
        Opened again = open(d.files);
        again.storage().persist(TestRecords.write(TestRecords.entries(d.log.get(15), 1, 2, 80)));
        String file = d.newest();
        int from = d.position(file, d.log.get(15)) + d.log.get(15).length();

        refusedAtEveryByte(file, from, from + FsyncMark.BYTES, 1);
    }

    /** Without a final marker, later damage to the last batch would look like a torn write. */
    @Test
    void closeWritesMarkAfterLastBatch() {
        d.append(1, 80);
        Entry last = d.log.get(16);
        int from = d.position(d.newest(), last);

        d.storage().close();

        refusedAtEveryByte(d.newest(), from, from + last.length(), 1);
    }

    @Test
    void theMessageNamesFileOffsetIndexAndMark() {
        int at = d.position(d.newest(), d.log.get(13));
        StorageFailure failure = refused(changed(image -> image.bytes(d.newest())[at + 50] ^= 1));
        assertThat(failure)
                .hasMessageStartingWith(
                        d.newest() + ": offset " + at + ": index 14: wrong record checksum")
                .hasMessageContaining("was durable according to the fsync mark at offset")
                .hasMessageContaining("raftctl log rebuild --data-dir")
                .hasMessageContaining("have no quorum, keep this data")
                .hasMessageNotContaining("good copy")
                .hasMessageNotContaining("delete");
    }

    @Test
    void detectsCorruptOrTruncatedIdentity() {
        int end = d.files.bytes(Identity.FILE).length;
        refusedAtEveryByte(Identity.FILE, 0, end, 1);
        for (int size = 0; size < end; size++) {
            int kept = size;
            assertThat(refused(changed(image -> image.put(
                                    Identity.FILE,
                                    Arrays.copyOf(image.bytes(Identity.FILE), kept))))
                            .kind())
                    .isEqualTo(Kind.CORRUPT);
        }
    }

    /**
     * The hard state file holds two identical copies of the term and vote. Repairing one copy from
     * the other therefore never loses the latest vote.
     */
    @Case("S43")
    @Test
    void hardStateIsRepairedFromTheOtherCopyOrRefused() {
        for (int which = 0; which < 2; which++) {
            for (int i = 0; i < HardStateFile.COPY; i += i < 128 ? 1 : 31) {
                int at = which * HardStateFile.COPY + i;
                CrashableFiles image = changed(f -> f.bytes(HardStateFile.NAME)[at] ^= 0x20);
                Opened opened = open(image);
                assertThat(opened.recovered().hardState())
                        .isEqualTo(new HardState(1, TestRecords.N1));
                assertThat(opened.notes()).singleElement().asString().contains("hardstate: offset");
                assertThat(open(image.powerLost()).notes()).isEmpty();
            }
        }
        for (int i = 0; i < HardStateFile.COPY; i += Sample.of(71, 7)) {
            int at = i;
            StorageFailure refused = refused(changed(f -> {
                f.bytes(HardStateFile.NAME)[at] ^= 1;
                f.bytes(HardStateFile.NAME)[HardStateFile.COPY + at] ^= 1;
            }));
            assertThat(refused.kind()).isEqualTo(Kind.CORRUPT);
            assertThat(refused).hasMessageContaining(HardStateFile.NO_VALID_COPY);
        }
    }

    /** Simulates a crash between the writes of the two copies. */
    @Case("S43")
    @Test
    void usesNewerCopyOfHardState() {
        byte[] old = d.files.bytes(HardStateFile.NAME).clone();
        HardState next = new HardState(7, TestRecords.N2);
        d.storage().persist(TestRecords.write(next, List.of()));
        for (int which = 0; which < 2; which++) {
            byte[] mixed = d.files.bytes(HardStateFile.NAME).clone();
            int at = which * HardStateFile.COPY;
            System.arraycopy(old, at, mixed, at, HardStateFile.COPY);
            CrashableFiles image = changed(f -> f.put(HardStateFile.NAME, mixed));
            assertThat(open(image).recovered().hardState()).isEqualTo(next);
            assertThat(Arrays.mismatch(
                            image.bytes(HardStateFile.NAME),
                            0,
                            4096,
                            image.bytes(HardStateFile.NAME),
                            4096,
                            8192))
                    .isEqualTo(-1);
        }
    }

    @Case("S43")
    @Test
    void detectsMissingTruncatedOrForeignHardState() {
        assertThat(refused(changed(f -> f.remove(HardStateFile.NAME))))
                .hasMessageStartingWith(
                        "hardstate: offset 0: the file is missing, so the term and vote are lost");
        assertThat(refused(changed(f -> f.put(HardStateFile.NAME, new byte[0]))))
                .hasMessageStartingWith("hardstate: offset 0: both copies");
        byte[] half = Arrays.copyOf(d.files.bytes(HardStateFile.NAME), HardStateFile.COPY);
        assertThat(open(changed(f -> f.put(HardStateFile.NAME, half))).notes()).hasSize(1);
        UUID otherDisk = new UUID(9, 9);
        assertThat(refused(changed(f ->
                        f.put(Identity.FILE, new Identity("n1", otherDisk, CLUSTER).encode()))))
                .hasMessageStartingWith("hardstate: offset 0: both copies");
    }

    @Test
    void rejectsHardStateOlderThanLog() {
        byte[] old = d.files.bytes(HardStateFile.NAME).clone();
        d.storage()
                .persist(TestRecords.write(
                        new HardState(2, null), TestRecords.entries(d.log.get(15), 2, 1, 1)));
        assertThat(refused(changed(f -> f.put(HardStateFile.NAME, old))))
                .hasMessageStartingWith(
                        "hardstate: offset 0: term 1 is older than term 2 of the last log entry");
    }

    @Case("S43")
    @Test
    void rejectsMissingOrOverlappingSegments() {
        assertThat(refused(changed(f -> f.remove(middle))))
                .hasMessageStartingWith(d.newest()
                        + ": offset 0: the segment begins with index 11, but the preceding entries"
                        + " from index 9 onwards are missing");
        assertThat(refused(changed(f -> f.remove(FIRST))))
                .hasMessageStartingWith(middle
                        + ": offset 0: the segment begins with index 9, but the preceding entries"
                        + " from index 1 onwards are missing");
        assertThat(refused(changed(f -> {
                    f.remove(FIRST);
                    f.remove(middle);
                    f.remove(d.newest());
                })))
                .hasMessageStartingWith("log: offset 0: the log has no segment");
        TestDirectory longer = new TestDirectory();
        longer.append(3, 40)
                .append(2, 100)
                .idle()
                .append(1, 29_000)
                .append(1, 27_000)
                .append(1, 1000);
        assertThat(refused(changed(f -> f.put(FIRST, longer.files.bytes(FIRST)))))
                .hasMessageContaining(
                        "log/00000000000000000009.log: offset 0: the segment begins with index 9,"
                                + " but overlaps earlier files that end at index 9");
    }

    @Case("S43")
    @Test
    void rejectsMisnamedOrTruncatedSegments() {
        assertThat(refused(changed(f -> f.put(d.newest(), f.bytes(middle)))))
                .hasMessageStartingWith(d.newest()
                        + ": offset 0: the header belongs to a different file, " + middle);
        assertThat(refused(changed(f -> f.put("log/notes.txt", new byte[3]))))
                .hasMessage("log/notes.txt: offset 0: not a log segment; next: move the file"
                        + " out of the data directory; if it is a renamed log segment,"
                        + " restore its original name instead");
        assertThat(refused(changed(f -> f.put("log/99999999999999999999.log", new byte[3]))))
                .hasMessageStartingWith(
                        "log/99999999999999999999.log: offset 0: not a log segment");
        assertThat(refused(changed(
                        f -> f.put(d.newest(), Arrays.copyOf(f.bytes(d.newest()), 100)))))
                .hasMessageStartingWith(d.newest()
                        + ": offset 0: the segment header is truncated after 100 of 4096 bytes");
        assertThat(refused(changed(f -> f.put(middle, Arrays.copyOf(f.bytes(middle), 4096 + 500)))))
                .hasMessageStartingWith(
                        middle + ": offset 4096: index 9: record of 20048 bytes is truncated");
    }

    @Case("S43")
    @Test
    void recoversFromInterruptedSegmentCreation() {
        String next = "log/00000000000000000017.log";
        Opened empty = open(changed(f -> f.put(next, new byte[0])));
        assertThat(empty.notes())
                .containsExactly(
                        next + ": offset 0: the file is empty because its creation was interrupted;"
                                + " removed");
        assertThat(all(empty)).isEqualTo(d.log);
        SegmentHeader header = new SegmentHeader(CLUSTER, 17, d.log.get(15).crc(), 1, false, 5);
        Opened headerOnly = open(changed(f -> f.put(next, header.encode())));
        assertThat(headerOnly.notes()).isEmpty();
        assertThat(all(headerOnly)).isEqualTo(d.log);
        CrashableFiles temporary = changed(f -> f.put(next + ".tmp", new byte[9]));
        assertThat(open(temporary).notes()).hasSize(1);
        assertThat(temporary.list("log")).hasSize(3);
        assertThat(refused(changed(f -> f.put("log/00000000000000000019.log", new byte[0]))))
                .hasMessageStartingWith(
                        "log/00000000000000000019.log: offset 0: the segment begins with index 19,"
                                + " but the preceding entries from index 17 onwards are missing");
    }

    /** Overwrites a record with a valid copy of the previous record. */
    @Test
    void aMisdirectedWriteIsDamage() {
        int from = d.position(d.newest(), d.log.get(12));
        int to = d.position(d.newest(), d.log.get(13));
        int length = d.log.get(12).length();
        assertThat(refused(changed(f -> {
                    byte[] b = f.bytes(d.newest());
                    System.arraycopy(b, from, b, to, length);
                })))
                .hasMessageStartingWith(
                        d.newest() + ": offset " + to + ": index 14: found index 13 ");
    }

    /**
     * The substituted record has a valid checksum and index. The substitution is detected at the
     * next record, because each record stores the checksum of its predecessor.
     */
    @Test
    void aRecordOfAnotherHistoryIsDamage() {
        Entry replaced = d.log.get(12);
        Entry other = TestRecords.entry(d.log.get(11), 1, new byte[replaced.payloadLength()]);
        int at = d.position(d.newest(), replaced);
        assertThat(refused(changed(f -> System.arraycopy(
                        other.buffer(), 0, f.bytes(d.newest()), at, other.length()))))
                .hasMessageStartingWith(d.newest() + ": offset " + (at + other.length())
                        + ": index 14: found index 14 with previous checksum ");
    }

    @Test
    void rejectsSegmentOfAnotherCluster() {
        SegmentHeader header =
                new SegmentHeader(new UUID(7, 7), 17, d.log.get(15).crc(), 1, false, 5);
        StorageFailure failure = refused(changed(f -> f.put(header.file(), header.encode())));
        assertThat(failure.kind()).isEqualTo(Kind.FOREIGN);
        assertThat(failure)
                .hasMessageStartingWith(
                        "log/00000000000000000017.log: offset 0: the file belongs to cluster"
                                + " 00000000-");
    }

    @Test
    void damageFoundWhileReadingIsRefused() {
        int at = d.position(middle, d.log.get(8));
        d.files.bytes(middle)[at + 60] ^= 1;
        assertThat(d.storage().read(1, 500)).hasSize(5);
        assertThat(catchThrowableOfType(StorageFailure.class, () -> d.storage().read(9, 100))
                        .kind())
                .isEqualTo(Kind.CORRUPT);
    }
}
