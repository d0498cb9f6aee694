package io.raftd.storage.log;

import io.raftd.raft.Batches;
import io.raftd.raft.EntryChain;
import io.raftd.raft.ThreeVoters;
import io.raftd.storage.DataDirectory.Options;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.file.FailStopFiles;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An on-disk log for benchmarks, with the default segment size. It lives in a temporary directory
 * that {@link #close} deletes.
 */
final class FreshLog implements AutoCloseable {
    static final long SEGMENT_SIZE = Options.DEFAULT.segmentSize();

    final FailStopFiles disk;
    final SegmentedLog log;
    final Supplier<UUID> uuids;
    private final Path directory;
    private final EntryChain chain = new EntryChain();
    private final byte[] command = Batches.command();

    /** Creates the log under {@code parent}. If {@code fsync} is false, all fsyncs are skipped. */
    FreshLog(Path parent, boolean fsync) throws IOException {
        java.nio.file.Files.createDirectories(parent);
        directory = java.nio.file.Files.createTempDirectory(parent, "log");
        DiskFiles files = DiskFiles.open(directory, nanos -> {});
        disk = new FailStopFiles(fsync ? files : new NoFsyncFiles(files));
        SplittableRandom random = new SplittableRandom(1);
        uuids = () -> new UUID(random.nextLong(), random.nextLong());
        log = SegmentedLog.create(disk, ThreeVoters.CLUSTER, chain.last(), SEGMENT_SIZE, uuids);
    }

    /** Encodes {@code batch} commands and appends them in one write. */
    void append(int batch) {
        log.append(chain.add(command, batch));
    }

    long lastIndex() {
        return chain.last().index();
    }

    @Override
    public void close() throws IOException {
        disk.close();
        try (Stream<Path> all = java.nio.file.Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                java.nio.file.Files.delete(path);
            }
        }
    }
}
