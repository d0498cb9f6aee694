package io.raftctl.log;

import io.raftctl.offline.LogEntry;
import io.raftctl.offline.StoppedNode;
import io.raftctl.offline.StoppedNode.SnapshotEntry;
import io.raftctl.offline.StoppedNode.SnapshotMetadata;
import io.raftd.files.ByteMeters;

import java.nio.file.Path;
import java.util.Arrays;

/**
 * The log of a stopped node, read from its data directory for {@code raftctl log compare}. An entry
 * counts as committed only if a snapshot covers it.
 */
final class ComparedOfflineLog implements ComparedLog {
    private final String name;
    private final StoppedNode.Contents contents;
    private long[] terms = new long[1024];
    private int[] crcs = new int[1024];
    private int count;

    /** Reads the whole directory. Any damage is listed in {@link #contents()}. */
    ComparedOfflineLog(Path directory, ByteMeters meters) {
        contents = StoppedNode.read(directory, meters, this::add);
        name = contents.node() == null ? directory.toString() : contents.node() + " (stopped)";
    }

    private void add(LogEntry entry) {
        if (count == terms.length) {
            terms = Arrays.copyOf(terms, 2 * count);
            crcs = Arrays.copyOf(crcs, 2 * count);
        }
        terms[count] = entry.term();
        crcs[count] = entry.crc();
        count++;
    }

    StoppedNode.Contents contents() {
        return contents;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long firstIndex() {
        return count == 0 ? 1 : contents.firstIndex();
    }

    @Override
    public long lastIndex() {
        return firstIndex() + count - 1;
    }

    @Override
    public long commitIndex() {
        long most = 0;
        for (SnapshotEntry snapshot : contents.snapshots()) {
            SnapshotMetadata metadata = snapshot.metadata();
            most = metadata == null ? most : Math.max(most, metadata.index());
        }
        return most;
    }

    @Override
    public Fingerprint at(long index) {
        int i = Math.toIntExact(index - firstIndex());
        return new Fingerprint(terms[i], crcs[i]);
    }
}
