package io.raftctl.offline;

import io.raftd.raft.model.Entry;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes a sequence of log records. Nodes use the same record format on disk and on the network.
 */
public final class RecordDecoder {
    private RecordDecoder() {}

    /**
     * Decodes and verifies the records, which must start at index {@code first}.
     *
     * @throws DamageException if a record is corrupt or has the wrong index
     */
    public static List<LogEntry> read(byte[] bytes, long first) {
        List<LogEntry> entries = new ArrayList<>();
        int at = 0;
        while (at < bytes.length) {
            long index = first + entries.size();
            String defect = Entry.defect(bytes, at, bytes.length - at);
            if (defect != null) {
                throw damaged(index, defect);
            }
            Entry entry = Entry.view(bytes, at);
            if (entry.index() != index) {
                throw damaged(index, "the record has index " + entry.index());
            }
            entries.add(LogEntry.of(entry));
            at += entry.length();
        }
        return entries;
    }

    private static DamageException damaged(long index, String reason) {
        return new DamageException(
                "entry " + index + " arrived damaged: " + reason,
                List.of(),
                "run raftctl log verify for that node");
    }
}
