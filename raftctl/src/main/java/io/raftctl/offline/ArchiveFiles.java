package io.raftctl.offline;

import io.raftd.node.port.Archive;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.raft.model.Entry;
import io.raftd.storage.archive.ArchiveDirectory;
import io.raftd.storage.file.DataFiles;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;

/** Reads the snapshots and the log files of a stopped node, archived or not. */
class ArchiveFiles implements ArchiveSource {
    private static final int PAGE_BYTES = 1 << 20;

    private final Path directory;
    private final Archive archive;
    private final String node;
    private final long lastIndex;

    /** Offers the entries up to {@code lastIndex}. The caller keeps {@code files} open. */
    ArchiveFiles(Path directory, DataFiles files, String node, long lastIndex) {
        this.directory = directory;
        this.archive = new ArchiveDirectory(files);
        this.node = node;
        this.lastIndex = lastIndex;
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public ArchiveListed retained() {
        Archive.Retained retained =
                StoppedDirectory.translated(directory, () -> archive.retained(lastIndex));
        ArchiveListed.Builder listed = ArchiveListed.newBuilder()
                .setFirstIndex(retained.firstIndex())
                .setLastIndex(retained.lastIndex());
        for (Archive.Base base : retained.bases()) {
            listed.addBasesBuilder()
                    .setIndex(base.index())
                    .setTerm(base.term())
                    .setBytes(base.bytes())
                    .setWallTimeMs(base.wallTimeMs());
        }
        return listed.build();
    }

    @Override
    public byte[] snapshot(long index, long offset) {
        return StoppedDirectory.translated(
                directory, () -> archive.snapshot(index, offset, PAGE_BYTES));
    }

    @Override
    public byte[] records(long from) {
        return records(from, PAGE_BYTES);
    }

    /** Reads the record at index {@code from}, and the following ones up to {@code maxBytes}. */
    public byte[] records(long from, int maxBytes) {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        for (Entry entry : StoppedDirectory.translated(
                directory, () -> archive.entries(from, lastIndex, maxBytes))) {
            records.write(entry.buffer(), entry.offset(), entry.length());
        }
        return records.toByteArray();
    }
}
