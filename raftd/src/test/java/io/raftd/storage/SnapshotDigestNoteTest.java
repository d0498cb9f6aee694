package io.raftd.storage;

import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestDirectory.refused;
import static io.raftd.storage.TestRecords.CLUSTER;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DirectoryLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the note that spares a start the hashing of its snapshot. */
class SnapshotDigestNoteTest extends SnapshotFixture {
    private static final String NOTE = DirectoryLayout.SNAPSHOT_DIGEST;
    private static final BlobMachine STATE = BlobMachine.of(1, 200_000);
    private static final BlobMachine OTHER_STATE = BlobMachine.of(2, 200_000);

    private final PeerSnapshot own = snapshotOf(STATE);

    /** A valid file with the same name, header and size. */
    private final PeerSnapshot other = snapshotOf(OTHER_STATE);

    private PeerSnapshot snapshotOf(BlobMachine state) {
        return PeerSnapshot.of(CLUSTER, PeerSnapshot.point(entry(7)), state);
    }

    private CrashableFiles stopped() throws IOException {
        snapshots.write(own.snapshot().point(), STATE);
        CrashableFiles files = d.files.killed();
        assertThat(files.bytes(NOTE)).hasSize(80);
        return files;
    }

    /** Puts a digest of zeros into the note, which no start that hashes the file would report. */
    private static String forgeDigest(CrashableFiles files) {
        ByteBuffer note = ByteBuffer.wrap(files.bytes(NOTE).clone()).put(44, new byte[32]);
        CRC32C crc = new CRC32C();
        crc.update(note.array(), 0, 76);
        files.put(NOTE, note.putInt(76, (int) crc.getValue()).array());
        return "0".repeat(64);
    }

    private static void assertLoads(CrashableFiles files, PeerSnapshot file, BlobMachine state) {
        Opened opened = open(files);
        assertThat(opened.recovered().snapshot()).isEqualTo(file.snapshot());
        assertThat(opened.restore(NOTHING)).isEqualTo(state);
        assertThat(opened.notes()).isEmpty();
    }

    @Test
    void startTakesTheDigestFromTheNoteButAnInspectionHashes() throws IOException {
        CrashableFiles files = stopped();
        assertLoads(files.killed(), own, STATE);
        String forged = forgeDigest(files);
        assertThat(new Inspection(files).inspected.snapshots().getLast().snapshot())
                .isEqualTo(own.snapshot());
        assertThat(requireNonNull(open(files).recovered().snapshot()).digest()).isEqualTo(forged);
    }

    @ParameterizedTest
    @EnumSource
    void startFindsDamageDespiteTheNote(SnapshotDamage damage) throws IOException {
        CrashableFiles files = stopped();
        files.put(own.file(), damage.of(own.bytes()));
        assertThat(refused(files).kind()).isEqualTo(Kind.CORRUPT);
    }

    @Test
    void startFindsTheValidBlocksOfAnotherFileBeforeTheNotedTrailer() throws IOException {
        CrashableFiles files = stopped();
        int trailer = own.bytes().length - 44;
        byte[] spliced = other.bytes().clone();
        System.arraycopy(own.bytes(), trailer, spliced, trailer, 44);
        files.put(own.file(), spliced);
        assertThat(refused(files)).hasMessageContaining("has changed since it was verified");
    }

    @Test
    void anotherValidFileIsHashed() throws IOException {
        CrashableFiles files = stopped();
        files.put(own.file(), other.bytes());
        assertLoads(files, other, OTHER_STATE);
    }

    @Test
    void noteOfAnOlderSnapshotIsIgnored() throws IOException {
        CrashableFiles files = stopped();
        files.put(taken(9).file(), taken(9).bytes());
        assertLoads(files, taken(9), BlobMachine.after(entry(9)));
    }

    @Test
    void missingTornOrDamagedNoteIsWrittenAgain() throws IOException {
        CrashableFiles sound = stopped();
        byte[] note = sound.bytes(NOTE);
        for (int at = 0; at < note.length; at++) {
            byte[] flipped = note.clone();
            flipped[at] ^= 1;
            for (byte[] invalid : new byte[][] {flipped, Arrays.copyOf(note, at)}) {
                CrashableFiles files = sound.killed();
                files.put(NOTE, invalid);
                assertLoads(files, own, STATE);
                assertThat(files.bytes(NOTE)).isEqualTo(note);
            }
        }
        CrashableFiles files = sound.killed();
        files.remove(NOTE);
        assertLoads(files, own, STATE);
        assertThat(files.bytes(NOTE)).isEqualTo(note);
    }

    @Test
    void snapshotSucceedsIfItsNoteCannotBeWritten() throws IOException {
        d.files.faults().watch((_, file) -> {
            if (file.equals(NOTE)) {
                throw new IOException("Input/output error");
            }
        });
        assertThat(snapshots.write(own.snapshot().point(), STATE)).isEqualTo(own.snapshot());
        assertLoads(d.files.killed(), own, STATE);
    }

    @ParameterizedTest
    @EnumSource
    void transferFindsDamageAndNotesOnlyTheIntactFile(SnapshotDamage damage) throws IOException {
        for (byte[] wrong : new byte[][] {damage.of(own.bytes()), other.bytes()}) {
            snapshots.stage(own.snapshot(), 0, wrong);
            assertThat(snapshots.install(own.snapshot(), NOTHING, false)).isFalse();
            assertThat(d.files.image()).doesNotContainKey(NOTE);
        }
        stageAll(own);
        assertThat(snapshots.install(own.snapshot(), NOTHING, false)).isTrue();
        assertThat(d.files.image()).containsKey(NOTE);
        assertLoads(d.files.killed(), own, STATE);
    }
}
