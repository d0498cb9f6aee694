package io.raftd.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DiskFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@link DiskFiles} delays and measures fsyncs, except on the snapshot thread. */
class FsyncDelayTest {
    private static final long DELAY_MS = 20;

    @TempDir
    Path dir;

    @Test
    void measuredFsyncTimeIncludesDelay() throws IOException {
        List<Long> fsynced = new ArrayList<>();
        AtomicLong delay = new AtomicLong();
        try (DiskFiles files = DiskFiles.open(dir, fsynced::add)) {
            files.delayFsyncs(delay);
            files.create("f");
            files.write("f", 0, ByteBuffer.wrap(new byte[] {1}));
            files.fsync("f");
            delay.set(DELAY_MS);
            files.fsync("f");
            assertThat(fsynced).hasSize(2);
            assertThat(fsynced.get(1)).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(20));
            try (DataFiles snapshots = files.forAnotherThread()) {
                snapshots.create("g");
                snapshots.fsync("g");
            }
            assertThat(fsynced).hasSize(2);
            assertThat(files.size("f")).isEqualTo(1);
        }
    }
}
