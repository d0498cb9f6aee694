package io.raftd.storage;

import static io.raftd.sim.files.CrashableFiles.SECTOR;
import static io.raftd.storage.TestDirectory.all;
import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestDirectory.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.sim.files.Operation;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.SegmentHeader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests recovery from a torn write: a write that a crash interrupted before its fsync, so that only
 * parts reached the disk. Recovery must keep all fsynced entries and truncate the torn part.
 */
class TornWriteTest {
    /** Returns a directory whose last batch (entries 6 to 10, about 2 KiB) was never fsynced. */
    private static TestDirectory torn(boolean idleBefore) {
        TestDirectory d = new TestDirectory().idle().idle().idle().idle().append(4, 300);
        assertThat(d.files.unsynced()).isZero();
        if (idleBefore) {
            d.idle();
        }
        d.files.faults().watch((operation, file) -> {
            if (operation == Operation.FSYNC) {
                throw new Crash();
            }
        });
        List<Entry> batch = TestRecords.entries(d.log.get(4), 1, 5, 400);
        assertThatThrownBy(() -> d.storage().persist(TestRecords.write(batch)))
                .isInstanceOf(Crash.class);
        d.log.addAll(batch);
        return d;
    }

    private static void checkPrefix(
            TestDirectory d, CrashableFiles image, int atLeast, String when) {
        Opened opened = open(image);
        List<Entry> found = all(opened);
        assertThat(found).as(when).hasSizeGreaterThanOrEqualTo(atLeast);
        assertThat(found).as(when).isEqualTo(d.log.subList(0, found.size()));
        assertThat(open(image.powerLost()).notes()).as(when).isEmpty();
    }

    @Case("S38")
    @Test
    @Tag(Sample.TAG)
    void recoversFromWriteTornAtAnyByte() {
        for (boolean idleBefore : new boolean[] {false, true}) {
            TestDirectory d = torn(idleBefore);
            int written = d.files.unsynced();
            int mark = idleBefore ? 0 : FsyncMark.BYTES;
            for (int bytes = 0; bytes <= written; bytes += Sample.of(13, 1)) {
                int whole = Math.max(0, bytes - mark) / (Entry.HEADER + 400);
                Opened opened = open(d.files.powerLostAfter(bytes));
                assertThat(all(opened))
                        .as("%d bytes", bytes)
                        .isEqualTo(d.log.subList(0, 5 + whole));
                int part = bytes < mark ? bytes : (bytes - mark) % (Entry.HEADER + 400);
                boolean zeros = part == 0 || (bytes > mark && part <= 2);
                assertThat(opened.notes()).as("%d bytes", bytes).hasSize(zeros ? 0 : 1);
            }
        }
    }

    @Case("S38")
    @Test
    void recoversFromRandomSectorLoss() {
        TestDirectory d = torn(false);
        for (int seed = 0; seed < 500; seed++) {
            checkPrefix(d, d.files.powerLost(new Random(seed)), 5, "seed " + seed);
        }
    }

    @Case("S38")
    @Test
    void recoversFromEverySubsetOfSectors() {
        TestDirectory d = torn(false);
        CrashableFiles fsynced = d.files.powerLost();
        byte[] whole = d.files.killed().bytes(d.newest());
        int from = (d.position(d.newest(), d.log.get(5)) - FsyncMark.BYTES) / SECTOR * SECTOR;
        int end = d.position(d.newest(), d.log.get(9)) + d.log.get(9).length();
        int sectors = (end - from + SECTOR - 1) / SECTOR;
        assertThat(sectors).isBetween(4, 8);
        for (int set = 0; set < 1 << sectors; set++) {
            CrashableFiles image = fsynced.killed();
            for (int i = 0; i < sectors; i++) {
                if ((set & 1 << i) != 0) {
                    int at = from + i * SECTOR;
                    System.arraycopy(whole, at, image.bytes(d.newest()), at, SECTOR);
                }
            }
            checkPrefix(d, image, 5, "sectors " + Integer.toBinaryString(set));
        }
    }

    /**
     * Tries every offset in the batch, zeroing the bytes from that offset to the end of its sector.
     */
    @Case("S38")
    @Test
    @Tag(Sample.TAG)
    void recoversFromPartlyZeroedSector() {
        TestDirectory d = torn(false);
        CrashableFiles whole = d.files.killed();
        int from = d.position(d.newest(), d.log.get(5)) - FsyncMark.BYTES;
        int end = d.position(d.newest(), d.log.get(9)) + d.log.get(9).length();
        for (int at = from; at < end; at += Sample.of(13, 1)) {
            CrashableFiles image = whole.killed();
            int sectorEnd = at / SECTOR * SECTOR + SECTOR;
            Arrays.fill(image.bytes(d.newest()), at, sectorEnd, (byte) 0);
            checkPrefix(d, image, 5, "zeros from " + at);
        }
    }

    @Case("S38")
    @Test
    @Tag(Sample.TAG)
    void recoversFromBitFlipInUnsyncedBatch() {
        TestDirectory d = torn(false);
        CrashableFiles whole = d.files.killed();
        int from = d.position(d.newest(), d.log.get(5)) - FsyncMark.BYTES;
        int end = d.position(d.newest(), d.log.get(9)) + d.log.get(9).length();
        for (int at = from; at < end; at += Sample.of(13, 1)) {
            CrashableFiles image = whole.killed();
            image.bytes(d.newest())[at] ^= 0x10;
            checkPrefix(d, image, 5, "offset " + at);
        }
    }

    @Case("S38")
    @Test
    void truncatesAndReportsTornBatch() {
        TestDirectory d = torn(false);
        int at = d.position(d.newest(), d.log.get(7));
        CrashableFiles image = d.files.killed();
        image.bytes(d.newest())[at + 100] ^= 1;
        Opened opened = open(image);
        assertThat(all(opened)).isEqualTo(d.log.subList(0, 7));
        assertThat(opened.notes())
                .singleElement()
                .asString()
                .startsWith(d.newest() + ": offset " + at
                        + ": torn write from index 8: wrong record checksum")
                .endsWith("; removed");
    }

    /**
     * An {@link FsyncMark} is a record which proves that all earlier bytes were durable. A mark at
     * the start of a batch proves nothing about the batch itself, so recovery may truncate the
     * batch.
     */
    @Test
    void tornBatchWithIntactLeadingMarkIsNotDamage() {
        TestDirectory d = torn(false);
        int mark = d.position(d.newest(), d.log.get(5)) - FsyncMark.BYTES;
        CrashableFiles image = d.files.killed();
        assertThat(FsyncMark.decode(image.bytes(d.newest()), mark, mark))
                .isNotNull()
                .extracting(FsyncMark::fsynced)
                .isEqualTo(5L);
        image.bytes(d.newest())[mark + 40] ^= 1;
        assertThat(all(open(image))).isEqualTo(d.log.subList(0, 5));
    }

    /**
     * A client could embed a forged {@link FsyncMark} in a value. The client may know the format
     * and guess the offset. But a valid mark needs the log file's random nonce, which clients never
     * see.
     */
    @Test
    void ignoresMarkForgedInsideValue() {
        TestDirectory d = torn(false);
        Entry sixth = d.log.get(5);
        int value = d.position(d.newest(), sixth) + Entry.HEADER;
        byte[] bytes = d.files.killed().bytes(d.newest());
        long nonce =
                SegmentHeader.decode(Arrays.copyOf(bytes, SegmentHeader.BYTES)).nonce();
        CrashableFiles guessed = d.files.killed();
        byte[] forged = new FsyncMark(nonce + 1, 99, sixth.crc()).encode(value);
        System.arraycopy(forged, 0, guessed.bytes(d.newest()), value, forged.length);
        assertThat(all(open(guessed))).isEqualTo(d.log.subList(0, 5));
        CrashableFiles known = d.files.killed();
        byte[] real = new FsyncMark(nonce, 99, sixth.crc()).encode(value);
        System.arraycopy(real, 0, known.bytes(d.newest()), value, real.length);
        assertThat(refused(known).kind()).isEqualTo(Kind.CORRUPT);
    }

    @Case("S1")
    @Test
    void hardStateIsNeverTornInBothCopies() {
        TestDirectory d = new TestDirectory().idle().idle().idle().idle();
        HardState old = new HardState(1, TestRecords.N1);
        HardState next = new HardState(0x0A0B0C0D0EL, TestRecords.N2);
        int[] images = {0};
        d.files.faults().watch((operation, file) -> {
            for (int bytes = 0; bytes <= 50; bytes++) {
                CrashableFiles image = d.files.powerLostEachAfter(bytes);
                assertThat(open(image).recovered().hardState()).isIn(old, next);
                images[0]++;
            }
        });
        d.storage().persist(TestRecords.write(next, List.of()));
        assertThat(images[0]).isEqualTo(4 * 51);
    }

    /** The process dies within the update, and the power fails while the next one recovers. */
    @Case("S39")
    @Test
    void recoveryDoesNotTearBothCopiesOfHardState() {
        TestDirectory d = new TestDirectory();
        HardState old = new HardState(1, TestRecords.N1);
        HardState next = new HardState(0x0A0B0C0D0EL, TestRecords.N2);
        List<CrashableFiles> restarts = new ArrayList<>();
        d.files.faults().watch((operation, file) -> restarts.add(d.files.killed()));
        d.storage().persist(TestRecords.write(next, List.of()));
        List<CrashableFiles> images = new ArrayList<>();
        for (CrashableFiles restart : restarts) {
            restart.faults().watch((operation, file) -> {
                for (int bytes = 0; bytes <= 50 && file.equals(HardStateFile.NAME); bytes++) {
                    images.add(restart.powerLostEachAfter(bytes));
                }
            });
            open(restart);
        }
        assertThat(images).hasSizeGreaterThanOrEqualTo(4 * 4 * 51);
        for (CrashableFiles image : images) {
            assertThat(open(image).recovered().hardState()).isIn(old, next);
        }
    }
}
