package io.raftd.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a node concludes from a refused write. */
class HiddenQuotaTest {
    private static final long MIB = 1 << 20;

    private long now = -5;
    private HiddenQuota quota;
    private Path old;

    @BeforeEach
    void fill(@TempDir Path root) throws IOException {
        quota = new HiddenQuota(root, () -> now);
        old = Files.createDirectory(root.resolve("archive")).resolve("old");
        try (RandomAccessFile file = new RandomAccessFile(old.toFile(), "rw")) {
            file.setLength(100 * MIB);
        }
    }

    private void refuseFor(int seconds, long reportedFree) {
        quota.refused(reportedFree);
        now += Duration.ofSeconds(seconds).toNanos();
        quota.refused(reportedFree);
    }

    @Test
    void briefShortagesAreNoQuota() {
        for (int i = 0; i < 2; i++) {
            refuseFor(1, 1000 * MIB);
            assertThat(quota.freeBytes()).isEqualTo(Long.MAX_VALUE);
            now += Duration.ofMinutes(5).toNanos();
        }
    }

    @Test
    void whatIsDeletedAfterARefusalIsAllThatIsFree() throws IOException {
        refuseFor(2, 1000 * MIB);
        assertThat(quota.freeBytes()).isZero();
        Files.delete(old);
        quota.freed();
        now += Duration.ofMinutes(30).toNanos();
        assertThat(quota.freeBytes()).isEqualTo(100 * MIB);
        quota.taken(MIB);
        assertThat(quota.freeBytes()).isEqualTo(99 * MIB);
    }

    @Test
    void nodeThatNeedsMoreFindsARaisedQuota() throws IOException {
        refuseFor(2, 1000 * MIB);
        Files.delete(old);
        quota.freed();
        quota.needsMore();
        assertThat(quota.freeBytes()).isEqualTo(100 * MIB);
        now += Duration.ofSeconds(11).toNanos();
        quota.needsMore();
        assertThat(quota.freeBytes()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void visiblyFullDiskIsNoQuota() {
        refuseFor(2, MIB);
        assertThat(quota.freeBytes()).isEqualTo(Long.MAX_VALUE);
    }
}
