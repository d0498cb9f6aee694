package io.raftd.storage;

import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.N1;
import static io.raftd.storage.TestRecords.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.files.SectorPadding;
import io.raftd.files.Sha256;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.file.FileInput;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.SnapshotReader;
import io.raftd.storage.snapshot.SnapshotWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the exact bytes of the snapshot format, and tests that the reader detects invalid files.
 */
class SnapshotFormatTest {
    private static final UUID OTHER = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");
    private static final int BLOCK = SnapshotWriter.BLOCK;
    private static final Entry ENTRY = entries(GENESIS, 3, 1, 10).get(0);
    private static final PeerSnapshot SMALL = PeerSnapshot.after(ENTRY);

    private static InputStream in(byte[] bytes) {
        return new ByteArrayInputStream(bytes);
    }

    private static DamagedSnapshotException damage(byte[] bytes) {
        return catchThrowableOfType(
                DamagedSnapshotException.class, () -> new SnapshotReader(in(bytes)).end());
    }

    private static String hex(byte[] bytes, int from, int to) {
        return HexFormat.of().formatHex(bytes, from, to);
    }

    /** Returns the CRC32C of hex-encoded bytes, in hex. */
    private static String crc(String hex) {
        CRC32C crc = new CRC32C();
        crc.update(HexFormat.of().parseHex(hex));
        return "%08x".formatted(crc.getValue());
    }

    private static byte[] sha(byte[] bytes, int from, int length) throws Exception {
        MessageDigest sha = MessageDigest.getInstance("SHA-256");
        sha.update(bytes, from, length);
        return sha.digest();
    }

    @Test
    void encodesHeaderBlocksAndTrailer() throws Exception {
        Configuration configuration = Configuration.of(List.of(new Member(N1, "h:1")));
        SnapshotPoint point =
                new SnapshotPoint(0x0102, 0x0304, 0xCAFEBABE, 0x0506, 0x0708, 0x09, configuration);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotWriter writer = new SnapshotWriter(out, OTHER, point);
        writer.write('a');
        writer.write(new byte[] {'x', 'b', 'c', 'x'}, 1, 2);
        Snapshot snapshot = writer.end();
        byte[] bytes = out.toByteArray();
        byte[] codec = ConfigurationCodec.encode(configuration);
        int header = 80 + codec.length;
        String headerCrc = crc(hex(bytes, 0, 12) + hex(bytes, 16, header));
        assertThat(hex(bytes, 0, header))
                .isEqualTo(
                        "72616674736e6170" // magic
                                + "00000001" // version
                                + headerCrc
                                + "%08x".formatted(header)
                                + "cafebabe" // CRC of the last included entry
                                + "00112233445566778899aabbccddeeff" // cluster
                                + "0000000000000102" // index
                                + "0000000000000304" // term
                                + "0000000000000506" // cluster time
                                + "0000000000000708" // wall time
                                + "0000000000000009" // index of the configuration
                                + hex(codec, 0, codec.length));
        assertThat(hex(bytes, header, header + 11))
                .isEqualTo(
                        "00000003" // bytes in the block
                                + crc(headerCrc + "00000003" + "616263")
                                + "616263");
        assertThat(hex(bytes, header + 11, bytes.length))
                .isEqualTo(
                        "00000000" // end of the blocks
                                + "0000000000000003" // total state bytes
                                + hex(sha(bytes, 0, bytes.length - 32), 0, 32));
        assertThat(snapshot)
                .isEqualTo(
                        new Snapshot(point, bytes.length, hex(sha(bytes, 0, bytes.length), 0, 32)));
        assertThat(new SnapshotReader(in(bytes)).end()).isEqualTo(snapshot);
        SnapshotReader reader = new SnapshotReader(in(bytes));
        assertThat(reader.header()).isEqualTo(new SnapshotHeader(OTHER, point));
        assertThat(reader.header().file()).isEqualTo("snapshots/00000000000000000258-772.snap");
    }

    @Test
    void parsesFileNames() {
        assertThat(SnapshotHeader.name("00000000000000000258-772.snap"))
                .isEqualTo(new SnapshotHeader.Name(258, 772));
        assertThat(SnapshotHeader.name("09223372036854775807-9223372036854775807.snap"))
                .isEqualTo(new SnapshotHeader.Name(Long.MAX_VALUE, Long.MAX_VALUE));
        assertThat(SnapshotHeader.name("00000000000000000001-0.snap"))
                .isEqualTo(new SnapshotHeader.Name(1, 0));
        for (String name : new String[] {
            "258-772.snap",
            "00000000000000000258-0772.snap",
            "00000000000000000258-772.snap.tmp",
            "00000000000000000258-.snap",
            "00000000000000000258--1.snap",
            "09223372036854775808-1.snap",
            "00000000000000000258-9223372036854775808.snap",
            ""
        }) {
            assertThat(SnapshotHeader.name(name)).as(name).isNull();
        }
    }

    @Test
    void roundTripsStatesOfAnySize() throws IOException {
        for (int size : new int[] {
            0, 1, BLOCK - 5, BLOCK - 4, BLOCK - 3, 2 * BLOCK - 4, 3 * BLOCK, 1_000_003
        }) {
            BlobMachine blob = BlobMachine.of(size, size);
            PeerSnapshot taken = PeerSnapshot.of(CLUSTER, PeerSnapshot.point(ENTRY), blob);
            SnapshotReader reader = new SnapshotReader(in(taken.bytes()));
            assertThat(reader.load(new BlobMachine(new byte[0])))
                    .as("%d bytes", size)
                    .isEqualTo(blob);
            assertThat(reader.end()).isEqualTo(taken.snapshot());
            assertThat(reader.stateBytes()).isEqualTo(size + 4);
            assertThat(new SnapshotReader(in(taken.bytes())).end()).isEqualTo(taken.snapshot());
        }
    }

    /** The reader hashes in buffers of four blocks, and uses them again from the fifth on. */
    @Test
    void digestIsRightWhereverTheFileEndsInABuffer() throws IOException {
        int overhead = snapshotOf(23 * BLOCK).bytes().length - 23 * BLOCK;
        for (int beyond : new int[] {-1, 0, 1, 31, 32, 33, 44, 45}) {
            PeerSnapshot taken = snapshotOf(24 * BLOCK - overhead + beyond);
            assertThat(taken.bytes()).hasSize(24 * BLOCK + beyond);
            InputStream trickle = new ByteArrayInputStream(taken.bytes()) {
                @Override
                public synchronized int read(byte[] b, int from, int length) {
                    return super.read(b, from, Math.min(length, 100_003));
                }
            };
            assertThat(new SnapshotReader(trickle).end()).isEqualTo(taken.snapshot());
        }
    }

    private static PeerSnapshot snapshotOf(int size) {
        return PeerSnapshot.of(CLUSTER, PeerSnapshot.point(ENTRY), BlobMachine.of(size, size));
    }

    @Test
    void outputIsIndependentOfWriteSizes() {
        BlobMachine blob = BlobMachine.of(1, 3 * BLOCK + 17);
        PeerSnapshot whole = PeerSnapshot.of(CLUSTER, PeerSnapshot.point(ENTRY), blob);
        PeerSnapshot pieces = PeerSnapshot.of(CLUSTER, PeerSnapshot.point(ENTRY), out -> {
            ByteArrayOutputStream state = new ByteArrayOutputStream();
            blob.writeTo(state);
            byte[] b = state.toByteArray();
            int n = 0;
            for (int at = 0; at < b.length; at += n) {
                n = Math.min(1 + n * 3 % 1009, b.length - at);
                out.write(b, at, n);
                out.flush();
            }
        });
        assertThat(pieces.bytes()).isEqualTo(whole.bytes());
        assertThat(pieces.snapshot()).isEqualTo(whole.snapshot());
    }

    @Test
    void everyFlippedByteIsFound() {
        for (int at = 0; at < SMALL.bytes().length; at++) {
            for (int bit : new int[] {1, 0x80}) {
                byte[] bytes = SMALL.bytes().clone();
                bytes[at] ^= (byte) bit;
                DamagedSnapshotException damage = damage(bytes);
                assertThat(damage).as("offset %d", at).isNotNull();
                assertThat(damage.offset()).as("offset %d", at).isLessThanOrEqualTo(at);
                assertThat(damage).hasMessage("offset " + damage.offset() + ": " + damage.reason());
            }
        }
    }

    @Test
    void detectsTruncationAndTrailingBytes() {
        for (int size = 0; size < SMALL.bytes().length; size++) {
            DamagedSnapshotException damage = damage(Arrays.copyOf(SMALL.bytes(), size));
            assertThat(damage).as("%d bytes", size).hasMessageContaining("is truncated after");
            assertThat(damage.offset()).isLessThanOrEqualTo(size);
        }
        byte[] longer = Arrays.copyOf(SMALL.bytes(), SMALL.bytes().length + 1);
        assertThat(damage(longer))
                .hasMessage("offset " + SMALL.bytes().length
                        + ": unexpected bytes after the end of the snapshot");
    }

    @Test
    void acceptsOnlyAnIntactPadding() throws IOException {
        int length = SMALL.bytes().length;
        Sha256 sha = new Sha256();
        sha.update(SMALL.bytes(), 0, length);
        byte[] padding = SectorPadding.append(sha, length);
        byte[] padded = Arrays.copyOf(SMALL.bytes(), length + padding.length);
        System.arraycopy(padding, 0, padded, length, padding.length);
        SnapshotReader first = new SnapshotReader(new ByteArrayInputStream(padded));
        assertThat(first.end().digest()).isEqualTo(sha.hex());
        SnapshotReader unhashed = new SnapshotReader(new ByteArrayInputStream(padded), false);
        unhashed.end();
        assertThat(unhashed.checksums().isSameFile(first.checksums())).isTrue();
        assertThat(damage(Arrays.copyOf(padded, padded.length + 1)))
                .hasMessageContaining("unexpected bytes");
        padded[padded.length - 1] ^= 1;
        assertThat(damage(padded)).hasMessageContaining("unexpected bytes");
    }

    @Test
    void detectsReorderedForeignOrMissingBlocks() {
        PeerSnapshot taken =
                PeerSnapshot.of(CLUSTER, PeerSnapshot.point(ENTRY), BlobMachine.of(1, 3 * BLOCK));
        PeerSnapshot other =
                PeerSnapshot.of(CLUSTER, PeerSnapshot.point(ENTRY), BlobMachine.of(2, 3 * BLOCK));
        int header = ByteBuffer.wrap(taken.bytes()).getInt(16);
        int block = SnapshotWriter.BLOCK_HEADER + BLOCK;
        byte[] swapped = taken.bytes().clone();
        System.arraycopy(taken.bytes(), header, swapped, header + block, block);
        System.arraycopy(taken.bytes(), header + block, swapped, header, block);
        assertThat(damage(swapped))
                .hasMessageStartingWith("offset " + header + ": wrong block checksum");
        byte[] mixed = taken.bytes().clone();
        System.arraycopy(other.bytes(), header + block, mixed, header + block, block);
        assertThat(damage(mixed))
                .hasMessageStartingWith("offset " + (header + block) + ": wrong block checksum");
        byte[] shorter = new byte[taken.bytes().length - block];
        System.arraycopy(taken.bytes(), 0, shorter, 0, header + block);
        int rest = header + 2 * block;
        System.arraycopy(taken.bytes(), rest, shorter, rest - block, taken.bytes().length - rest);
        assertThat(damage(shorter))
                .hasMessageStartingWith("offset " + (header + block) + ": wrong block checksum");
    }

    /** Every remaining block is valid, so only the trailer reveals the missing block. */
    @Test
    void detectsMissingLastBlock() {
        PeerSnapshot taken = PeerSnapshot.of(
                CLUSTER, PeerSnapshot.point(ENTRY), BlobMachine.of(1, 2 * BLOCK - 4));
        int header = ByteBuffer.wrap(taken.bytes()).getInt(16);
        int block = SnapshotWriter.BLOCK_HEADER + BLOCK;
        byte[] shorter = new byte[taken.bytes().length - block];
        System.arraycopy(taken.bytes(), 0, shorter, 0, header + block);
        System.arraycopy(taken.bytes(), header + 2 * block, shorter, header + block, 44);
        assertThat(damage(shorter))
                .hasMessage("offset " + (header + block) + ": the trailer counts " + 2 * BLOCK
                        + " bytes of state, but the blocks have " + BLOCK);
    }

    @Test
    void rejectsInvalidHeader() {
        assertThat(damage(new byte[200])).hasMessage("offset 0: not a snapshot");
        assertThat(damage(new byte[] {'h', 'i', '\n'})).hasMessage("offset 0: not a snapshot");
        assertThat(damage(new byte[] {'r', 'a', 'f', 't', 'x'}))
                .hasMessage("offset 0: not a snapshot");
        byte[] huge = SMALL.bytes().clone();
        ByteBuffer.wrap(huge).putInt(16, Integer.MAX_VALUE);
        assertThat(damage(huge))
                .hasMessage("offset 0: header length 2147483647 is outside the valid"
                        + " range 80 to 1048576");
        byte[] later = SMALL.bytes().clone();
        ByteBuffer.wrap(later).putInt(8, 2);
        int header = ByteBuffer.wrap(later).getInt(16);
        ByteBuffer.wrap(later).putInt(12, SnapshotHeader.crc(Arrays.copyOf(later, header)));
        assertThat(damage(later))
                .hasMessage(
                        "offset 0: snapshot format 2 is not supported by this release of raftd");
    }

    @Test
    void machineMustConsumeExactlyTheState() throws IOException {
        PeerSnapshot more = PeerSnapshot.of(CLUSTER, PeerSnapshot.point(ENTRY), out -> {
            BlobMachine.of(1, 10).writeTo(out);
            out.write(0);
        });
        SnapshotReader tooLong = new SnapshotReader(in(more.bytes()));
        assertThatThrownBy(() -> tooLong.load(new BlobMachine(new byte[0])))
                .isInstanceOf(DamagedSnapshotException.class)
                .hasMessageEndingWith("unexpected bytes after the state");
        PeerSnapshot less = PeerSnapshot.of(
                CLUSTER, PeerSnapshot.point(ENTRY), out -> out.write(new byte[] {0, 0, 1}));
        SnapshotReader tooShort = new SnapshotReader(in(less.bytes()));
        assertThatThrownBy(() -> tooShort.load(new BlobMachine(new byte[0])))
                .isInstanceOf(DamagedSnapshotException.class)
                .hasMessageContaining("the state cannot be read")
                .hasCauseInstanceOf(EOFException.class);
        assertThat(new SnapshotReader(in(less.bytes())).end()).isEqualTo(less.snapshot());
    }

    @Test
    void ioErrorIsNotReportedAsDamage() throws IOException {
        PeerSnapshot taken =
                PeerSnapshot.of(CLUSTER, PeerSnapshot.point(ENTRY), BlobMachine.of(1, 10 * BLOCK));
        IOException failure = new IOException("Input/output error");
        InputStream failing = new FileInput((position, into) -> {
            if (position > 5 * BLOCK) {
                throw failure;
            }
            int n = into.remaining();
            into.put(taken.bytes(), (int) position, n);
            return n;
        });
        SnapshotReader reader = new SnapshotReader(failing);
        assertThatThrownBy(() -> reader.load(new BlobMachine(new byte[0]))).isSameAs(failure);
    }

    @Test
    void readsSnapshotOutsideDataDirectory(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("saved");
        Files.write(file, SMALL.bytes());
        try (InputStream in = Files.newInputStream(file)) {
            SnapshotReader reader = new SnapshotReader(in);
            assertThat(reader.header().cluster()).isEqualTo(CLUSTER);
            assertThat(reader.state().readAllBytes()).hasSizeGreaterThan(300);
            assertThat(reader.end()).isEqualTo(SMALL.snapshot());
        }
    }
}
