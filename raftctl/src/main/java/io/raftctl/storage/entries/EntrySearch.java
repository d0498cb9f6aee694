package io.raftctl.storage.entries;

import io.raftd.raft.model.Entry;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds in one pass the entries that change certain keys, and the others that pass a test. */
public final class EntrySearch {
    private final @Nullable LogDecoder changesOfKeys;
    private final LogDecoder all;
    private final Predicate<LogEntry> test;
    private long bytes;
    private long lastFound;

    /** {@code changesOfKeys} has a prefix, or is null if only the test counts. */
    public EntrySearch(
            @Nullable LogDecoder changesOfKeys, LogDecoder all, Predicate<LogEntry> test) {
        this.changesOfKeys = changesOfKeys;
        this.all = all;
        this.test = test;
    }

    /**
     * Passes on the matches from index {@code from} to {@code to}, or until the caller has enough.
     * Returns the last index that was read.
     */
    public long read(
            NodeLog log, long from, long to, BooleanSupplier enough, Consumer<LogEntry> found) {
        long next = from;
        while (next <= to && !enough.getAsBoolean()) {
            for (Entry entry : log.entries(next, NodeLog.PAGE_BYTES)) {
                if (next <= to && !enough.getAsBoolean()) {
                    take(entry, found);
                    next++;
                }
            }
        }
        return next - 1;
    }

    private void take(Entry entry, Consumer<LogEntry> found) {
        bytes += entry.length();
        if (changesOfKeys != null) {
            changesOfKeys.accept(entry, change -> {
                lastFound = change.index();
                found.accept(change);
            });
        }
        all.accept(entry, lastFound != entry.index(), other -> {
            if (test.test(other)) {
                found.accept(other);
            }
        });
    }

    /** Returns the size of the entries that were read. */
    public long bytes() {
        return bytes;
    }

    /** Returns whether leases have ended that may have deleted one of the keys unnoticed. */
    public boolean hasUnknownLeases() {
        return changesOfKeys != null && changesOfKeys.lastUnknownEnd() > 0;
    }
}
