package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Entry;
import io.raftd.storage.DirectoryInspection;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.LogVisitor;
import io.raftd.storage.log.SegmentHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Assertions that read and verify the data directories of stopped nodes. */
final class StoppedReplicas {
    private StoppedReplicas() {}

    /** Asserts that the directory is uninitialized, or has no damage that would prevent a start. */
    static void checkIntact(Path data) {
        if (Files.exists(data.resolve("identity"))) {
            read(data);
        }
    }

    /** Asserts that all directories are intact and hold the same entries up to an index. */
    static void checkEqual(List<Path> directories, long upTo) {
        List<StoredEntry> first = upTo(upTo, directories.get(0));
        assertThat(first).last().extracting(StoredEntry::index).isEqualTo(upTo);
        for (Path data : directories) {
            assertThat(upTo(upTo, data)).as("the log in %s", data).isEqualTo(first);
        }
    }

    private static List<StoredEntry> upTo(long index, Path data) {
        return read(data).stream().filter(r -> r.index <= index).toList();
    }

    /** The fields that uniquely identify an entry. */
    private record StoredEntry(long index, long term, int chain) {}

    private static List<StoredEntry> read(Path data) {
        Reading reading = new Reading();
        try (DiskFiles files = DiskFiles.openToRead(data)) {
            DirectoryInspection.of(files, reading);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(reading.damage).as("damage in %s", data).isEmpty();
        return reading.records;
    }

    private static final class Reading implements LogVisitor {
        private final List<StoredEntry> records = new ArrayList<>();
        private final List<Defect> damage = new ArrayList<>();

        @Override
        public void segment(SegmentHeader header, long bytes) {}

        @Override
        public void record(Entry entry, long position) {
            records.add(new StoredEntry(entry.index(), entry.term(), entry.crc()));
        }

        @Override
        public void mark(FsyncMark mark, long position) {}

        @Override
        public void end(long position) {}

        @Override
        public void defect(Defect defect) {
            if (defect.kind() == Defect.Kind.DAMAGE || defect.kind() == Defect.Kind.FOREIGN) {
                damage.add(defect);
            }
        }
    }
}
