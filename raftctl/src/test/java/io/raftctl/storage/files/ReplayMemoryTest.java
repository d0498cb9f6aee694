package io.raftctl.storage.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftctl.storage.entries.ArchiveSource;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.SnapshotInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays a log under memory limits that a directory imitates. */
class ReplayMemoryTest implements ArchiveSource {
    private static final long MIB = 1 << 20;
    private static final SnapshotInfo BASE =
            SnapshotInfo.newBuilder().setIndex(5).setBytes(20 * MIB).build();

    private final SampleLog log = new SampleLog(new UUID(3, 3)).fill(20, 100);

    @TempDir
    private Path root;

    @Override
    public String node() {
        return "n1";
    }

    @Override
    public ArchiveListed retained() {
        return ArchiveListed.getDefaultInstance();
    }

    @Override
    public byte[] snapshot(long index, long offset) {
        throw new AssertionError("the snapshot is read");
    }

    @Override
    public byte[] records(long from, int maxBytes) {
        return log.records(from, 1);
    }

    private void write(String file, Object content) {
        try {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), content + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Replay replay() {
        return new Replay(this, SampleLog.CLUSTER, new MemoryLimits(root));
    }

    private void assertRefused(String space) {
        assertThatThrownBy(() -> replay().load(BASE, bytes -> {}))
                .isInstanceOf(MemoryException.class)
                .hasMessage("the replay needs about 72 MiB more memory, but " + space + " free");
    }

    @Test
    void theLimitOfAnEnclosingGroupCountsWithoutItsPageCache() {
        write("proc/self/cgroup", "0::/pod/node");
        write("sys/fs/cgroup/pod/node/memory.max", "max");
        write("sys/fs/cgroup/pod/memory.max", 1024 * MIB);
        write("sys/fs/cgroup/pod/memory.current", 1020 * MIB);
        write(
                "sys/fs/cgroup/pod/memory.stat",
                "inactive_file " + 30 * MIB + "\nactive_file " + MIB);
        assertRefused("this container has only 35 MiB of 1 GiB");
    }

    @Test
    void aContainerOfCgroupsVersion1SeesItsOwnGroupAtTheTop() {
        write("proc/self/cgroup", "5:cpu,cpuacct:/other\n4:memory:/docker/a1");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", 512 * MIB);
        write("sys/fs/cgroup/memory/memory.usage_in_bytes", 500 * MIB);
        write("sys/fs/cgroup/memory/memory.stat", "total_inactive_file " + 8 * MIB);
        assertRefused("this container has only 20 MiB of 512 MiB");
    }

    @Test
    void withoutALimitTheMachineCounts() {
        write("proc/meminfo", "MemTotal:  2097152 kB\nMemAvailable:  40960 kB\nSwapFree:  0 kB");
        write("proc/self/cgroup", "4:memory:/");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
        assertRefused("this machine has only 40 MiB of 2 GiB");
    }

    @Test
    void aReplayStopsWhenTheSpaceRunsOut() {
        write("proc/self/cgroup", "0::/");
        write("sys/fs/cgroup/memory.max", 1L << 40);
        Replay replay = replay();
        assertThatThrownBy(() -> replay.advance(20, index -> {
                    if (index == 10) {
                        write("sys/fs/cgroup/memory.current", (1L << 40) - MIB);
                    }
                }))
                .isInstanceOf(MemoryException.class);
        assertThat(replay.writeTo(bytes -> {}).index()).isEqualTo(10);
    }

    @Test
    void aSystemThatShowsNoLimitIsNotChecked() {
        Replay replay = replay();
        replay.advance(20, index -> {});
        assertThat(replay.writeTo(bytes -> {}).index()).isEqualTo(20);
    }
}
