package io.raftctl.storage.entries;

import io.raftctl.cli.CodedException;
import io.raftctl.storage.entries.Circumstances.Deleted;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.snapshot.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the entries of one log in order, and adds what only earlier entries say: who leads the
 * term, and what a configuration changes. If it begins in the middle, it can look those entries up.
 */
public final class LogDecoder {

    private static final int MAX_STEP = 8192;

    private final @Nullable WrittenKeys keys;
    private final Map<Long, Optional<String>> leaders = new HashMap<>();
    private @Nullable Configuration configuration;
    private long configurationTerm;
    private long configurationIndex;
    private int lastCrc;

    /** The configuration is to be searched before this index. It is 0 once one was seen. */
    private long seenFrom;

    /** The newest snapshot, if the reader has come across it. */
    private @Nullable SnapshotPoint snapshot;

    private @Nullable ArchiveSource past;
    private long pastBytesLeft;
    private boolean findsLeaders;
    private Set<EntryKind> kinds;
    private Circumstances circumstances = Circumstances.UNKNOWN;
    private long lastUnknownEnd;

    /** Passes on only the entries that may change a key with the prefix, unless that is null. */
    public LogDecoder(byte @Nullable [] prefix) {
        keys = prefix == null ? null : new WrittenKeys(prefix);
        kinds = prefix == null ? EnumSet.allOf(EntryKind.class) : EnumSet.of(EntryKind.WRITES);
    }

    /** Passes on only these kinds of entries from now on. The prefix narrows only the writes. */
    public void only(Collection<EntryKind> wanted) {
        kinds = EnumSet.copyOf(wanted);
    }

    /** Adds what this source knows to the entries from now on. It must have the same prefix. */
    public void explainWith(Circumstances source) {
        circumstances = source;
    }

    /**
     * Returns the last entry that has ended leases and was left out, although it may have deleted a
     * key with the prefix, or 0.
     */
    public long lastUnknownEnd() {
        return lastUnknownEnd;
    }

    /** Names the leader of a term, which saves the search for it. */
    public void led(long term, String leader) {
        leaders.put(term, Optional.of(leader));
    }

    /** Looks up earlier entries in this log from now on. */
    public void lookBackIn(ArchiveSource log) {
        past = log;
        pastBytesLeft = Long.MAX_VALUE;
        findsLeaders = true;
    }

    /** Looks up only configurations from now on, and gives up after about this many bytes. */
    public void lookBackForMembers(ArchiveSource log, long maxBytes) {
        past = log;
        pastBytesLeft = maxBytes;
        findsLeaders = false;
    }

    public void snapshot(SnapshotPoint newest) {
        snapshot = newest;
    }

    void accept(Entry entry, Consumer<LogEntry> to) {
        accept(entry, true, to);
    }

    /** An entry that is not {@code wanted} only serves to explain later ones. */
    public void accept(Entry entry, boolean wanted, Consumer<LogEntry> to) {
        if (entry.previousCrc() != lastCrc && entry.crc() != lastCrc) {
            configuration = null;
            seenFrom = entry.index();
        }
        lastCrc = entry.crc();
        elected(entry).ifPresent(leader -> led(entry.term(), leader));
        boolean configures = entry.type() == EntryType.CONFIGURATION;
        EntryKind kind = EntryKind.of(entry);
        if (wanted && kinds.contains(kind)) {
            if (configures) {
                lookUpConfiguration(entry.index());
            }
            if (kind == EntryKind.WRITES) {
                acceptWrite(entry, to);
            } else {
                to.accept(explained(entry, kind));
            }
        }
        if (configures) {
            configure(entry);
        }
    }

    private LogEntry explained(Entry entry, EntryKind kind) {
        // The leader leaves a joint configuration by itself, for whoever has asked for that one.
        boolean completes = entry.type() == EntryType.CONFIGURATION
                && configuration != null
                && configuration.isJoint();
        String caller = completes
                ? circumstances.callerOf(configurationTerm, configurationIndex, kind)
                : circumstances.callerOf(entry.term(), entry.index(), kind);
        String cause = kind == EntryKind.ELECTIONS
                ? circumstances.causeOf(entry.term(), entry.index())
                : null;
        return LogEntry.of(entry, leader(entry), configuration).with(caller, cause);
    }

    private void acceptWrite(Entry entry, Consumer<LogEntry> to) {
        if (keys != null && !keys.matches(entry)) {
            return;
        }
        LogEntry write = LogEntry.of(entry, leader(entry), configuration);
        if (write.write() == null || !write.write().endsLeases()) {
            to.accept(write);
            return;
        }
        Deleted deleted = circumstances.deletedBy(entry.index());
        if (deleted != null && deleted.count() > 0) {
            to.accept(write.deleting(deleted));
        } else if (keys == null || deleted == null && keys.revokesKnownLease(entry)) {
            to.accept(write);
        } else if (deleted == null) {
            lastUnknownEnd = entry.index();
        }
    }

    private void configure(Entry entry) {
        configurationTerm = entry.term();
        configurationIndex = entry.index();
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

    private @Nullable String leader(Entry entry) {
        return leaders.computeIfAbsent(entry.term(), term -> elected(firstOfTerm(entry)))
                .orElse(null);
    }

    /** Bisects for the oldest entry of the same term that can still be read. */
    private Entry firstOfTerm(Entry entry) {
        Entry first = entry;
        for (long low = 1; findsLeaders && low < first.index(); ) {
            long middle = low + (first.index() - low) / 2;
            List<Entry> page = page(middle, 1);
            if (!page.isEmpty() && page.getFirst().term() == entry.term()) {
                first = page.getFirst();
            } else {
                low = middle + 1;
            }
        }
        return first;
    }

    /** Finds the configuration before an index: in the log, or else in the snapshot before that. */
    private void lookUpConfiguration(long index) {
        SnapshotPoint base = seenFrom > 1 ? baseBefore(index) : null;
        searchBackTo(base == null ? 1 : base.index() + 1);
        if (base != null && seenFrom > 0 && seenFrom <= base.index() + 1) {
            configuration = base.configuration();
            configurationTerm = 0;
            seenFrom = 0;
        }
    }

    /** Searches in growing steps, and in smaller ones where the past ends. */
    private void searchBackTo(long first) {
        for (long step = 1; seenFrom > first && step > 0; ) {
            long from = Math.max(first, seenFrom - step);
            long next = from;
            Entry newest = null;
            while (next < seenFrom) {
                List<Entry> page = page(next, (int) Math.min(NodeLog.PAGE_BYTES, step * 256));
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

    /** Returns the point of the newest snapshot before an index, or null if none can be read. */
    private @Nullable SnapshotPoint baseBefore(long index) {
        if (snapshot != null && snapshot.index() < index) {
            return snapshot;
        }
        for (SnapshotInfo base : lookUp(
                        log -> log.retained().getBasesList(), List.<SnapshotInfo>of())
                .reversed()) {
            SnapshotPoint point = base.getIndex() > 0 && base.getIndex() < index
                    ? point(lookUp(log -> log.snapshot(base.getIndex(), 0), new byte[0]))
                    : null;
            if (point != null) {
                return point;
            }
        }
        return null;
    }

    private static @Nullable SnapshotPoint point(byte[] startOfSnapshot) {
        try {
            return new SnapshotReader(new ByteArrayInputStream(startOfSnapshot))
                    .header()
                    .point();
        } catch (IOException unreadable) {
            return null;
        }
    }

    private List<Entry> page(long from, int maxBytes) {
        List<Entry> page = pastBytesLeft > 0
                ? lookUp(log -> log.entries(from, maxBytes), List.of())
                : List.of();
        page.forEach(entry -> pastBytesLeft -= entry.length());
        return page;
    }

    /** What is gone or damaged outside the entries that were asked for must not end their list. */
    private <T> T lookUp(Function<ArchiveSource, T> read, T unknown) {
        try {
            return past == null ? unknown : read.apply(past);
        } catch (CodedException e) {
            return switch (e.code()) {
                case INVALID, NOT_FOUND, CORRUPT, FAILED, BUSY, DENIED -> unknown;
                default -> throw e;
            };
        }
    }
}
