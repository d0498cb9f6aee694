package io.raftctl.offline;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
        return entries(bytes, first).stream().map(LogEntry::of).toList();
    }

    /**
     * Works like {@link #read}, but passes only the entries that may change a key with the prefix,
     * or all entries if it is null. Returns the index after the last record.
     */
    public static long read(
            byte[] bytes, long first, byte @Nullable [] prefix, Consumer<LogEntry> to) {
        return new LogDecoder(prefix).read(bytes, first, LogDecoder.Past.NONE, to);
    }

    /** Returns whether one of the records is a configuration. */
    public static boolean hasConfiguration(byte[] bytes, long first) {
        return entries(bytes, first).stream()
                .anyMatch(entry -> entry.type() == EntryType.CONFIGURATION);
    }

    static List<Entry> entries(byte[] bytes, long first) {
        List<Entry> entries = new ArrayList<>();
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
            entries.add(entry);
            at += entry.length();
        }
        return entries;
    }

    private static DamageException damaged(long index, String reason) {
        return new DamageException(
                "entry " + index + " arrived damaged: " + reason,
                List.of(),
                List.of(Step.of("check that node:").command("log", "verify", "--node", "ID")));
    }
}
