package io.raftctl.storage.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftctl.cli.Cli;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.DirectoryException;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.files.SnapshotFile.MemberInfo;
import io.raftctl.storage.past.RestoreSource;
import io.raftd.keys.KeyRange;
import io.raftd.kv.BulkState;
import io.raftd.protocol.ErrorCode;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.SnapshotPoint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@link SnapshotFile} summarizes valid files and detects damaged ones. */
class SnapshotFileTest {
    private static final SampleSnapshot SAMPLE = SampleSnapshot.small();

    @TempDir
    private Path dir;

    private Path file(byte[] bytes) throws IOException {
        return Files.write(dir.resolve("file"), bytes);
    }

    @Test
    void summarizesValidFile() throws IOException {
        Contents contents = SnapshotFile.read(input(file(SAMPLE.bytes())));
        assertThat(contents.index()).isEqualTo(5);
        assertThat(contents.term()).isEqualTo(1);
        assertThat(contents.clusterId()).isEqualTo(SampleLog.CLUSTER.toString());
        assertThat(contents.members())
                .containsExactly(
                        new MemberInfo("n1", "127.0.0.1:7001", new UUID(3, 3).toString(), true));
        assertThat(contents.timeMs()).isEqualTo(1_700_000_000_456L);
        assertThat(contents.keys()).isEqualTo(3);
        assertThat(contents.sessions()).isEqualTo(1);
        assertThat(contents.revision()).isEqualTo(3);
        assertThat(contents.stateBytes()).isBetween(100L, contents.fileBytes());
        assertThat(contents.fileBytes()).isEqualTo(SAMPLE.bytes().length);
        assertThat(contents.checksum()).isEqualTo(SAMPLE.info().getDigest());
        assertThat(contents.version()).isEqualTo(1);
    }

    @Test
    void detectsEveryTruncationAndBitFlip() {
        byte[] bytes = SAMPLE.bytes();
        for (int at = 0; at < bytes.length; at++) {
            byte[] flipped = bytes.clone();
            flipped[at] ^= 0x40;
            assertDamaged(flipped);
            assertDamaged(Arrays.copyOf(bytes, at));
        }
        assertDamaged(Arrays.copyOf(bytes, bytes.length + 1));
    }

    private static void assertDamaged(byte[] bytes) {
        assertThatThrownBy(() -> SnapshotFile.read("x", new ByteArrayInputStream(bytes)))
                .isInstanceOfSatisfying(
                        DamageException.class,
                        e -> assertThat(e.getMessage() + e.details())
                                .matches(
                                        bytes.length == 0
                                                ? "x is empty.*"
                                                : "x is .*offset \\d+: .+"));
    }

    @Test
    void reportsReadLease() throws IOException {
        Configuration plain = Configuration.of(
                List.of(new Member(new ReplicaId("n1", new UUID(3, 3)), "127.0.0.1:7001")));
        Configuration leased =
                new Configuration(plain.current(), null, List.of(), new ReadLease(1500, 10_000));
        assertThat(leaseMs(plain)).isNull();
        assertThat(leaseMs(leased)).isEqualTo(1500);
    }

    private static @Nullable Long leaseMs(Configuration configuration) throws IOException {
        byte[] bytes = SampleSnapshot.of(new SampleLog(configuration)).bytes();
        return SnapshotFile.read("x", new ByteArrayInputStream(bytes)).leaseMs();
    }

    @Test
    void rejectsStateThatDoesNotMatchHeader() {
        SampleLog log = new SampleLog(new UUID(3, 3));
        SnapshotPoint elsewhere = new SnapshotPoint(
                9, 1, 0, 0, 0, 1, ConfigurationCodec.decode(log.entries().get(0).payload()));
        byte[] bytes = SampleSnapshot.of(log, elsewhere).bytes();
        assertThatThrownBy(() -> SnapshotFile.read("x", new ByteArrayInputStream(bytes)))
                .isInstanceOfSatisfying(
                        DamageException.class,
                        e -> assertThat(e.details().get(0))
                                .contains("the state ends at index 5, but the header says 9"));
    }

    @Test
    void readErrorsAreNotReportedAsDamage() throws IOException {
        assertThatThrownBy(() -> SnapshotFile.read(input(dir.resolve("none"))))
                .isInstanceOfSatisfying(
                        DirectoryException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_FOUND));
        assertThatThrownBy(() -> SnapshotFile.read(input(dir)))
                .isInstanceOfSatisfying(
                        DirectoryException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.FAILED));
        IOException failure = new IOException("Input/output error");
        InputStream failing = new InputStream() {
            @Override
            public int read() throws IOException {
                throw failure;
            }

            @Override
            public int read(byte[] b, int from, int length) throws IOException {
                throw failure;
            }
        };
        assertThatThrownBy(() -> SnapshotFile.read("x", failing)).isSameAs(failure);
    }

    @Test
    void restoreLeavesOutExpiredKeys() throws IOException {
        Path path = dir.resolve("file");
        SampleSnapshot.write(path, new BulkState(512, 512), 'a');
        List<byte[]> restored = new ArrayList<>();
        try (RewindableFile file = RewindableFile.open(input(path), dir)) {
            RestoreSource source =
                    RestoreSource.read(new Cli().globals(), file, KeyRange.prefix(new byte[0]));
            source.forEachBatch(batch -> batch.forEach(pair -> restored.add(pair.key())));
            assertThat(source.contents().keys()).isEqualTo(5);
            assertThat(source.keys()).isEqualTo(3);
        }
        assertThat(restored)
                .map(key -> new String(key, UTF_8))
                .containsExactly("large/100000000", "small/100000000", "small/100000002");
    }

    private static InputFile input(Path path) {
        return new InputFile(path, InputStream.nullInputStream());
    }
}
