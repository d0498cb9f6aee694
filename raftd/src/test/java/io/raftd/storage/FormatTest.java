package io.raftd.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.SegmentHeader;
import java.util.HexFormat;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/**
 * Checks the exact bytes of four on-disk formats: the identity file, the hard state, the header of
 * a log segment, and the {@link FsyncMark}. Changing these formats would make existing data
 * directories unreadable.
 */
class FormatTest {
    private static final UUID DISK = UUID.fromString("7c9e6679-7425-40de-944b-e07fc1f90ae7");
    private static final UUID CLUSTER = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");

    private static String hex(byte[] bytes, int from, int to) {
        return HexFormat.of().formatHex(bytes, from, to);
    }

    private static void zeros(byte[] bytes, int from) {
        for (int i = from; i < bytes.length; i++) {
            assertThat(bytes[i]).as("offset %d", i).isZero();
        }
    }

    @Test
    void encodesIdentity() {
        Identity empty = new Identity("n1", DISK, null);
        assertThat(new String(empty.encode(), US_ASCII)).isEqualTo("""
                        raftd data directory, format 1
                        node n1
                        disk 7c9e6679-7425-40de-944b-e07fc1f90ae7
                        cluster none
                        crc32c 0e3a1ea3
                        """);
        Identity member = empty.withCluster(CLUSTER);
        assertThat(new String(member.encode(), US_ASCII)).isEqualTo("""
                        raftd data directory, format 1
                        node n1
                        disk 7c9e6679-7425-40de-944b-e07fc1f90ae7
                        cluster 00112233-4455-6677-8899-aabbccddeeff
                        crc32c 88ba558e
                        """);
        assertThat(new String(member.retired().encode(), US_ASCII)).isEqualTo("""
                        raftd data directory, format 1
                        node n1
                        disk 7c9e6679-7425-40de-944b-e07fc1f90ae7
                        cluster 00112233-4455-6677-8899-aabbccddeeff removed
                        crc32c 01009e32
                        """);
        assertThat(Identity.decode(member.retired().encode())).isEqualTo(member.retired());
        assertThat(Identity.decode(empty.encode())).isEqualTo(empty);
        assertThat(Identity.decode(member.encode())).isEqualTo(member);
    }

    /**
     * The format number equals the feature level, which says what kinds of entry the log may
     * contain. A node of feature level 1 reads only format 1, so it rejects a directory at level 2.
     */
    @Test
    void theFormatIsTheFeatureLevel() {
        Identity raised = new Identity("n1", DISK, CLUSTER).ofFormat(2);
        assertThat(new String(raised.encode(), US_ASCII))
                .startsWith("raftd data directory, format 2\nnode n1\ndisk ");
        assertThat(Identity.decode(raised.encode())).isEqualTo(raised);
        assertThat(raised.withoutLog().rebuilt()).isEqualTo(raised);
        assertThat(raised.retired().format()).isEqualTo(2);
    }

    @Test
    void rejectsRemovedFlagWithoutCluster() {
        CRC32C crc = new CRC32C();
        String text = "raftd data directory, format 1\nnode n1\ndisk " + DISK
                + "\ncluster none removed\n";
        crc.update(text.getBytes(US_ASCII));
        String whole = text + "crc32c %08x\n".formatted(crc.getValue());
        assertThatThrownBy(() -> Identity.decode(whole.getBytes(US_ASCII)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the node is marked as removed, but has no cluster id");
    }

    @Test
    void identityEncodesParentCluster() {
        Identity.Parent parent = new Identity.Parent(DISK, 120, 4);
        Identity restored = new Identity(1, "n1", DISK, CLUSTER, false, false, parent);
        assertThat(new String(restored.encode(), US_ASCII)).isEqualTo("""
                        raftd data directory, format 1
                        node n1
                        disk 7c9e6679-7425-40de-944b-e07fc1f90ae7
                        cluster 00112233-4455-6677-8899-aabbccddeeff
                        parent 7c9e6679-7425-40de-944b-e07fc1f90ae7 index 120 term 4
                        crc32c 9d30589e
                        """);
        assertThat(Identity.decode(restored.encode())).isEqualTo(restored);
        assertThat(Identity.decode(restored.retired().encode()))
                .isEqualTo(new Identity(1, "n1", DISK, CLUSTER, true, false, parent));
        assertThatThrownBy(() -> new Identity(1, "n1", DISK, null, false, false, parent))
                .hasMessageContaining("has no cluster id of its own");
    }

    @Test
    void identityEncodesRebuildingFlag() {
        Identity identity = new Identity("n1", DISK, CLUSTER).withoutLog();
        String text = new String(identity.encode(), US_ASCII);
        assertThat(text).contains("\ncluster " + CLUSTER + " rebuilding\n");
        assertThat(Identity.decode(identity.encode())).isEqualTo(identity);
        assertThat(identity.rebuilt()).isEqualTo(new Identity("n1", DISK, CLUSTER));
        assertThat(identity.retired().rebuilding()).isFalse();
        assertThatThrownBy(() -> new Identity("n1", DISK, null).withoutLog())
                .hasMessage("the node is marked as rebuilding, but is not a member of a cluster");
    }

    @Test
    void rejectsIdentityOfLaterFormat() {
        byte[] later = "raftd data directory, format 6\nnode n1\n".getBytes(US_ASCII);
        assertThatThrownBy(() -> Identity.decode(later))
                .isInstanceOf(StorageFailure.class)
                .hasMessage("identity: offset 0: the directory has format 6, but this release of"
                        + " raftd reads formats up to 5; nothing is damaged; next: start the"
                        + " newer release that wrote it");
        assertThatThrownBy(() -> Identity.decode(new byte[0]))
                .hasMessage("not a valid identity file");
    }

    @Test
    void encodesHardState() {
        CrashableFiles files = new CrashableFiles();
        Identity identity = new Identity("n1", DISK, CLUSTER);
        HardStateFile file = HardStateFile.create(new FailStopFiles(files), identity);
        file.write(new HardState(0x0102, new ReplicaId("n2", DISK)));
        byte[] bytes = files.bytes(HardStateFile.NAME);
        assertThat(bytes).hasSize(2 * HardStateFile.COPY);
        assertThat(hex(bytes, 0, 43))
                .isEqualTo(
                        "622a082b" // CRC
                                + "72646873" // magic
                                + "0000000000000002" // sequence
                                + "0000000000000102" // term
                                + "7c9e6679742540de944be07fc1f90ae7" // voted for: disk id
                                + "026e32"); // voted for: node id
        assertThat(hex(bytes, HardStateFile.COPY, bytes.length))
                .isEqualTo(hex(bytes, 0, HardStateFile.COPY));
        zeros(bytes, HardStateFile.COPY + 43);
        assertThat(HardStateFile.decode(identity, bytes)).isEqualTo(file.state());
        assertThat(HardStateFile.decode(new Identity("n3", DISK, CLUSTER), bytes))
                .isNull();
        assertThat(HardStateFile.decode(new Identity("n1", CLUSTER, CLUSTER), bytes))
                .isNull();
        assertThat(HardStateFile.decode(new Identity("n1", DISK, DISK), bytes)).isNull();
    }

    @Test
    void encodesSegmentHeader() {
        SegmentHeader header =
                new SegmentHeader(CLUSTER, 0x0A0B, 0xCAFEBABE, 0x0304, true, 0x1122334455667788L);
        byte[] bytes = header.encode();
        assertThat(header.file()).isEqualTo("log/00000000000000002571.log");
        assertThat(DirectoryLayout.firstIndexOfSegment("00000000000000002571.log"))
                .isEqualTo(0x0A0B);
        assertThat(bytes).hasSize(SegmentHeader.BYTES);
        assertThat(hex(bytes, 0, 64))
                .isEqualTo(
                        "72616674646c6f67" // magic
                                + "00000001" // version
                                + "c5e43634" // CRC
                                + "00112233445566778899aabbccddeeff" // cluster
                                + "0000000000000a0b" // first index
                                + "cafebabe" // chain
                                + "00000001" // reset flag
                                + "1122334455667788" // nonce
                                + "0000000000000304"); // previous term
        zeros(bytes, 64);
        assertThat(SegmentHeader.defect(bytes)).isNull();
        assertThat(SegmentHeader.decode(bytes)).isEqualTo(header);
    }

    @Test
    void rejectsInvalidSegmentNames() {
        for (String name : new String[] {
            "1.log",
            "00000000000000000001.log.tmp",
            "00000000000000000001",
            "0000000000000000001x.log",
            "00000000000000000000.log",
            "09223372036854775808.log",
            ""
        }) {
            assertThat(DirectoryLayout.firstIndexOfSegment(name)).as(name).isZero();
        }
        assertThat(DirectoryLayout.firstIndexOfSegment("09223372036854775807.log"))
                .isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void encodesFsyncMark() {
        FsyncMark mark = new FsyncMark(0x1122334455667788L, 0x0102, 0xCAFEBABE);
        byte[] bytes = mark.encode(0x1000);
        assertThat(hex(bytes, 0, bytes.length))
                .isEqualTo(
                        "4d41524b" // magic
                                + "4891851a" // CRC
                                + "1122334455667788" // nonce
                                + "0000000000000102" // highest fsynced index
                                + "cafebabe"); // chain
        assertThat(FsyncMark.decode(bytes, 0, 0x1000)).isEqualTo(mark);
        assertThat(FsyncMark.decode(bytes, 0, 0x1001))
                .as("a mark is invalid at any other offset")
                .isNull();
        assertThat(FsyncMark.MAGIC).isGreaterThan(Entry.MAX_BYTES);
    }
}
