package io.raftctl.storage.entries;

import io.raftctl.storage.DamageException;
import io.raftd.protocol.wire.ArchiveListed.ClockRun;
import io.raftd.raft.model.Entry;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The entries of a log, wherever they are: on a running node, in the directory of a stopped one, or
 * on any node of a cluster. A source supplies pages of records, which have the same format on disk
 * and on the network, and this interface verifies and decodes them.
 */
public interface NodeLog {
    int PAGE_BYTES = 1 << 20;

    /** Returns the node that has the oldest entry. */
    String node();

    long firstIndex();

    long lastIndex();

    /** Reads the record at index {@code from}, and the following ones up to {@code maxBytes}. */
    byte[] records(long from, int maxBytes);

    /**
     * Returns the runs that the source can find without sending its entries. They may end early.
     */
    default List<ClockRun> clockRuns(LogTimes.Progress progress) {
        return List.of();
    }

    /**
     * Reads and verifies one page of {@link #records}.
     *
     * @throws DamageException if a record is corrupt or has the wrong index
     */
    default List<Entry> entries(long from, int maxBytes) {
        byte[] bytes = records(from, maxBytes);
        List<Entry> entries = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += entries.getLast().length()) {
            long index = from + entries.size();
            String defect = Entry.defect(bytes, at, bytes.length - at);
            if (defect != null) {
                throw damaged(index, defect);
            }
            Entry entry = Entry.view(bytes, at);
            if (entry.index() != index) {
                throw damaged(index, "the record has index " + entry.index());
            }
            entries.add(entry);
        }
        return entries;
    }

    private static DamageException damaged(long index, String reason) {
        return new DamageException(
                "entry " + index + " arrived damaged: " + reason,
                List.of(),
                List.of(Step.of("check that node:").command("log", "verify", "--node", "ID")));
    }

    /** Decodes one entry, without regard to those before it. */
    default LogEntry entry(long index) {
        return LogEntry.of(entries(index, 1).getFirst());
    }

    /** Decodes one page, and passes on the entries that the decoder selects. */
    default void readPage(long from, int maxBytes, LogDecoder decoder, Consumer<LogEntry> action) {
        entries(from, maxBytes).forEach(entry -> decoder.accept(entry, action));
    }

    /**
     * Decodes the entries from index {@code from} to {@code to}, and passes on those that the
     * decoder selects. After each page, {@code progress} gets the next index.
     */
    default void read(
            long from,
            long to,
            LogDecoder decoder,
            Consumer<LogEntry> action,
            LongConsumer progress) {
        for (long next = from; next <= to; ) {
            for (Entry entry : entries(next, next == to ? 1 : PAGE_BYTES)) {
                if (next <= to) {
                    decoder.accept(entry, action);
                    next++;
                }
            }
            progress.accept(next);
        }
    }
}
