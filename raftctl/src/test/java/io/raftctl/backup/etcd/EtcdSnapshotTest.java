package io.raftctl.backup.etcd;

import static io.raftctl.backup.etcd.SampleDatabase.PAGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.raftctl.cli.Failure;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.files.ByteMeters;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the reader of etcd's database, with valid files and with damaged ones. */
class EtcdSnapshotTest {
    private final SampleDatabase sample = new SampleDatabase(5_000_000);
    private FileChannel channel;

    @BeforeEach
    void fill(@TempDir Path directory) throws IOException {
        channel = FileChannel.open(
                directory.resolve("db"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        for (int i = 0; i < 20; i++) {
            sample.put("k" + i * 7 % 12, "v".repeat(i == 17 ? 3 * PAGE : i), i % 3 == 0 ? -5 : 0);
        }
        sample.delete("k1").put("k1", "again", 0).delete("k2");
        sample.lease(-5, 60).lease(9, 2).compactedAt(5_000_003);
        sample.user("root", "root").role("shop", "", "b", "z", "a", "k", "").authentication(true);
    }

    @AfterEach
    void close() throws IOException {
        channel.close();
    }

    private EtcdSnapshot read(byte[] file) throws IOException {
        channel.write(ByteBuffer.wrap(file), 0);
        channel.truncate(file.length);
        return EtcdSnapshot.read("db", channel, KeyRange.prefix(new byte[0]), ByteMeters.NONE);
    }

    private static List<KeyValue> keys(EtcdSnapshot snapshot) {
        List<KeyValue> items = new ArrayList<>();
        for (KeyCursor<KeyValue> keys = snapshot.keys(); keys.peek() != null; ) {
            items.add(keys.advance());
        }
        return items;
    }

    private void assertDamaged(byte[] file, String reason) {
        assertThatExceptionOfType(DamageException.class)
                .isThrownBy(() -> read(file))
                .satisfies(e -> assertThat(e.getMessage() + e.details()).contains(reason));
    }

    @Test
    void readsTheLastChangeOfEachKeyAndAllLeases() throws IOException {
        for (byte[] file : List.of(sample.backup(), sample.file())) {
            EtcdSnapshot snapshot = read(file);
            assertThat(snapshot.hasChecksum()).isEqualTo(file.length % PAGE != 0);
            assertThat(snapshot.revision()).isEqualTo(5_000_023);
            assertThat(keys(snapshot))
                    .hasSize(11)
                    .isEqualTo(sample.keys().stream().map(EtcdSource::item).toList());
            assertThat(snapshot.leases()).isEqualTo(Map.of(-5L, 60_000L, 9L, 2000L));
        }
    }

    @Test
    void readsUsersAndTheirValidPermissions() throws IOException {
        AccountList accounts = read(sample.file()).accounts();
        assertThat(accounts.getEnabled()).isTrue();
        assertThat(accounts.getUsers(0).getPasswordHash()).isEqualTo(SampleDatabase.HASH);
        assertThat(accounts.getRoles(0).getPermissionsList())
                .map(each -> each.getKeys().getKey().toStringUtf8())
                .containsExactly("\0", "k");
        assertThat(read(sample.authentication(false).file()).isProtected()).isFalse();
    }

    @Test
    void revisionCountsBumpsAndCompactions() throws IOException {
        assertThat(read(sample.bump(77).file()).revision()).isEqualTo(5_000_100);
        assertThat(read(sample.compactedAt(9_000_000).file()).revision()).isEqualTo(9_000_000);
        assertThat(read(new SampleDatabase(1).file()).revision()).isEqualTo(1);
    }

    @Test
    void keyWithoutItsLeaseDoesNotExpire() throws IOException {
        assertThat(keys(read(new SampleDatabase(1).put("k", "", 7).file())))
                .map(KeyValue::getLease)
                .containsExactly(0L);
    }

    @Test
    void noticesAMemberThatStillWrites() throws IOException {
        EtcdSnapshot snapshot = read(sample.file());
        channel.write(ByteBuffer.wrap(sample.put("new", "v".repeat(PAGE), 0).file()), 0);
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> keys(snapshot))
                .withMessageContaining("changed while it was being read");
    }

    @Test
    void eitherMetaPageIsEnough() throws IOException {
        assertThat(read(sample.file()).lacksMetaPage()).isFalse();
        for (int lost : List.of(0, PAGE)) {
            for (int intactBytes : List.of(0, 24, 72)) {
                byte[] file = sample.file();
                System.arraycopy(file, PAGE, file, 0, PAGE);
                Arrays.fill(file, lost + intactBytes, lost + PAGE, (byte) 0);
                EtcdSnapshot snapshot = read(file);
                assertThat(snapshot.lacksMetaPage()).isTrue();
                assertThat(keys(snapshot)).hasSize(11);
            }
        }
    }

    @Test
    void lossOfBothMetaPagesOrOfOneInABackupIsRefused() {
        byte[] backup = sample.backup();
        backup[64]++;
        assertDamaged(backup, "the checksum does not match");
        backup[PAGE + 64]++;
        assertDamaged(backup, "neither meta page is valid");
    }

    /** Only a cut that removes exactly the checksum leaves a valid file. */
    @Test
    void everyCutIsRefused() {
        byte[] whole = sample.backup();
        for (int length = 0; length < whole.length; length += length % 32 == 0 ? 31 : 1) {
            if (length != whole.length - 32) {
                assertDamaged(
                        Arrays.copyOf(whole, length),
                        length == 0
                                ? "is empty"
                                : length < 20 ? "is not an etcd backup" : "truncated");
            }
        }
    }

    private byte[] withFirstBranch(Consumer<ByteBuffer> change) {
        ByteBuffer file = ByteBuffer.wrap(sample.file()).order(ByteOrder.LITTLE_ENDIAN);
        int at = 2 * PAGE;
        while (file.getShort(at + 8) != 1) {
            at += PAGE;
        }
        change.accept(file.slice(at, PAGE).order(ByteOrder.LITTLE_ENDIAN));
        return file.array();
    }

    @Test
    void cyclesAndHugeNumbersAreRefused() {
        assertDamaged(withFirstBranch(page -> page.putLong(24, page.getLong(0))), "used twice");
        assertDamaged(withFirstBranch(page -> page.putLong(40, page.getLong(24))), "used twice");
        assertDamaged(
                withFirstBranch(page -> page.putLong(24, 1L << 52)), "not a valid B+tree page");
        assertDamaged(withFirstBranch(page -> page.putInt(12, -1)), "is not valid");
        assertDamaged(withFirstBranch(page -> page.putShort(10, (short) -1)), "beyond its page");
        assertDamaged(withFirstBranch(page -> page.putShort(10, (short) 2)), "at the wrong offset");
        assertDamaged(withFirstBranch(page -> page.putShort(10, (short) 0)), "neither a branch");
    }

    /** Without a checksum, damage may go unnoticed. But it causes no other kind of exception. */
    @Test
    @SuppressWarnings("ReferenceEquality")
    void randomDamageIsRefusedOrHarmless() {
        Random random = new Random(TestRun.seed(1));
        byte[] backup = sample.backup();
        byte[] file = sample.file();
        int refused = 0;
        int rounds = TestRun.scaled(1500);
        for (int round = 0; round < rounds; round++) {
            byte[] original = round % 10 == 0 ? backup : file;
            byte[] changed = damage(original, random);
            Throwable thrown = catchThrowable(() -> keys(read(changed)));
            if (thrown != null || original == backup && !Arrays.equals(backup, changed)) {
                assertThat(thrown).as("round %d", round).isInstanceOf(DamageException.class);
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(rounds / 2);
    }

    /** Changes mostly the starts of pages, where the structure is. */
    private static byte[] damage(byte[] original, Random random) {
        byte[] file = original.clone();
        int pages = file.length / PAGE;
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            int page = random.nextInt(pages) * PAGE;
            int at = page + random.nextInt(random.nextBoolean() ? 80 : 240);
            switch (random.nextInt(5)) {
                case 0 -> file[at] ^= (byte) (1 << random.nextInt(8));
                case 1 -> file[at] = (byte) random.nextInt(pages);
                case 2 -> Arrays.fill(file, at, at + 4, (byte) -1);
                case 3 -> Arrays.fill(file, at, at + 8, (byte) 0);
                default ->
                    System.arraycopy(file, random.nextInt(pages) * PAGE + 8, file, page + 8, 200);
            }
        }
        return file;
    }
}
