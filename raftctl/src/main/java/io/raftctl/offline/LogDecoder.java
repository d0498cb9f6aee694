package io.raftctl.offline;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.SnapshotPoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the entries of one log in order, and adds what only earlier entries say: who leads the
 * term, and what a configuration changes. If it begins in the middle, it looks those entries up.
 */
public final class LogDecoder {

    private static final int PAGE_BYTES = 1 << 20;
    private static final int MAX_STEP = 8192;

    /** The entries before those that are decoded. */
    public interface Past {
        Past NONE = (from, maxBytes) -> new byte[0];

        /** Returns the records from an index on, or none if they cannot be read. */
        byte[] records(long from, int maxBytes);

        /**
         * Returns the point of the newest snapshot before an index, or null if none can be read.
         */
        default @Nullable SnapshotPoint baseBefore(long index) {
            return null;
        }
    }

    private final @Nullable WrittenKeys keys;
    private final Map<Long, Optional<String>> leaders = new HashMap<>();
    private @Nullable Configuration configuration;
    private int lastCrc;

    /** The configuration is to be searched before this index. It is 0 once one was seen. */
    private long seenFrom;

    /** Passes on only the entries that may change a key with the prefix, unless that is null. */
    public LogDecoder(byte @Nullable [] prefix) {
        keys = prefix == null ? null : new WrittenKeys(prefix);
    }

    /** Names the leader of a term, which saves the search for it. */
    public void led(long term, String leader) {
        leaders.put(term, Optional.of(leader));
    }

    /**
     * Decodes the records that start at index {@code first}, and returns the index after them.
     *
     * @throws DamageException if a record is corrupt or has the wrong index
     */
    public long read(byte[] records, long first, Past past, Consumer<LogEntry> to) {
        List<Entry> entries = RecordDecoder.entries(records, first);
        entries.forEach(entry -> accept(entry, past, to));
        return first + entries.size();
    }

    /** Looks up now what the entries after {@code index} need, for a past that will be closed. */
    public void continueAfter(long index, Past past) {
        for (Entry entry : page(past, index, 1)) {
            accept(entry, past, _ -> {});
            leader(entry, past);
            lookUpConfiguration(index + 1, past);
        }
    }

    void accept(Entry entry, Past past, Consumer<LogEntry> to) {
        if (entry.previousCrc() != lastCrc && entry.crc() != lastCrc) {
            configuration = null;
            seenFrom = entry.index();
        }
        lastCrc = entry.crc();
        elected(entry).ifPresent(leader -> led(entry.term(), leader));
        boolean configures = entry.type() == EntryType.CONFIGURATION;
        if (keys == null || keys.matches(entry)) {
            if (configures) {
                lookUpConfiguration(entry.index(), past);
            }
            to.accept(LogEntry.of(entry, leader(entry, past), configuration));
        }
        if (configures) {
            configure(entry);
        }
    }

    private void configure(Entry entry) {
        seenFrom = 0;
        try {
            configuration = ConfigurationCodec.decode(entry.payload());
        } catch (IllegalArgumentException unreadable) {
            configuration = null;
        }
    }

    private static Optional<String> elected(Entry entry) {
        return Optional.ofNullable(entry.type() == EntryType.NOOP ? ElectionResult.of(entry) : null)
                .map(result -> result.leader().node());
    }

    private @Nullable String leader(Entry entry, Past past) {
        return leaders.computeIfAbsent(entry.term(), term -> elected(firstOfTerm(entry, past)))
                .orElse(null);
    }

    /** Bisects for the oldest entry of the same term that can still be read. */
    private static Entry firstOfTerm(Entry entry, Past past) {
        Entry first = entry;
        for (long low = 1; low < first.index(); ) {
            long middle = low + (first.index() - low) / 2;
            List<Entry> page = page(past, middle, 1);
            if (!page.isEmpty() && page.getFirst().term() == entry.term()) {
                first = page.getFirst();
            } else {
                low = middle + 1;
            }
        }
        return first;
    }

    /** Finds the configuration before an index: in the log, or else in the snapshot before that. */
    private void lookUpConfiguration(long index, Past past) {
        SnapshotPoint base = seenFrom > 1 ? past.baseBefore(index) : null;
        searchBackTo(base == null ? 1 : base.index() + 1, past);
        if (base != null && seenFrom > 0 && seenFrom <= base.index() + 1) {
            configuration = base.configuration();
            seenFrom = 0;
        }
    }

    /** Searches in growing steps, and in smaller ones where the past ends. */
    private void searchBackTo(long first, Past past) {
        for (long step = 1; seenFrom > first && step > 0; ) {
            long from = Math.max(first, seenFrom - step);
            long next = from;
            Entry newest = null;
            while (next < seenFrom) {
                List<Entry> page = page(past, next, (int) Math.min(PAGE_BYTES, step * 256));
                if (page.isEmpty()) {
                    break;
                }
                for (Entry entry : page) {
                    if (entry.index() < seenFrom) {

                        newest = entry.type() == EntryType.CONFIGURATION ? entry : newest;
                    }
                }
                next += page.size();
            }
            if (next < seenFrom) {
                step /= 2;
            } else if (newest != null) {
                configure(newest);
            } else {
                seenFrom = from;
                step = Math.min(MAX_STEP, step * 2);
            }
        }
    }

    /** Damage outside the entries that were asked for must not end their list. */
    private static List<Entry> page(Past past, long from, int maxBytes) {
        try {
            return RecordDecoder.entries(past.records(from, maxBytes), from);
        } catch (DamageException | DirectoryException unreadable) {
            return List.of();
        }
    }
}
