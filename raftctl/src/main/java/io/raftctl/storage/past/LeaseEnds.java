package io.raftctl.storage.past;

import io.raftctl.cli.Failure;
import io.raftctl.storage.entries.Circumstances;
import io.raftd.client.ClusterClient;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.ChangePage;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keys that the end of a lease has deleted. The log entry names no keys, but the history
 * of changes has the index of each deletion. The history is read along with the log, one page at a
 * time, so ask for the entries in ascending order where you can.
 */
public final class LeaseEnds implements Circumstances {
    /** A gap of more entries is skipped by a search, and not read through. */
    private static final long MAX_GAP = 10_000;

    private static final int NAMED = 3;

    private final ChangeHistory history;
    private final KeyRange keys;
    private final long committed;
    private Predicate<String> wanted = _ -> true;

    /** The deletions of the entries from {@link #from} to {@link #to}, and some later ones. */
    private final NavigableMap<Long, Deleted> deletions = new TreeMap<>();

    private long from = Long.MAX_VALUE;
    private long to;

    /** The history cannot tell what the entries before this one have deleted. */
    private long knownFrom;

    private long nextRevision;
    private int skip;

    /**
     * Prepares to find the keys with a prefix.
     *
     * @param committed an index that is committed now, which saves requests for the entries up to
     *     it
     */
    public LeaseEnds(ClusterClient client, byte[] prefix, long committed) {
        history = new ChangeHistory(client);
        keys = KeyRange.prefix(prefix);
        this.committed = committed;
    }

    /** Gives up on the entries that are committed now, because a read would wait for a leader. */
    public LeaseEnds withoutLeader() {
        knownFrom = committed + 1;
        return this;
    }

    /** Finds only those of the keys that pass a test. */
    public LeaseEnds only(Predicate<String> test) {
        wanted = test;
        return this;
    }

    @Override
    public @Nullable Deleted deletedBy(long index) {
        try {
            if (index >= knownFrom && (index < from || index > to + MAX_GAP)) {
                seek(index);
            }
            while (index >= knownFrom && index > to) {
                deletions.headMap(index).clear();
                from = index;
                readPage(index);
            }
        } catch (Failure unavailable) {
            // The log is needed most when the cluster has no quorum, so its list must go on.
            Failure.checkInterrupted();
            knownFrom = Math.max(committed, index) + 1;
            from = Long.MAX_VALUE;
        }
        return index < knownFrom ? null : deletions.getOrDefault(index, Deleted.NONE);
    }

    private void seek(long index) {
        knownFrom = Math.min(history.firstIndex(), Math.max(committed, index) + 1);
        deletions.clear();
        from = index < knownFrom ? Long.MAX_VALUE : index;
        to = index - 1;
        nextRevision = Objects.requireNonNullElse(history.revisionOf(index), 0L);
        skip = 0;
    }

    private void readPage(long index) {
        ChangePage page = history.page(keys, nextRevision, skip);
        if (page == null) {
            seek(index);
            return;
        }
        for (ChangePage.KeyChange change : page.getChangesList()) {
            if (change.getItem().getVersion() == 0 && change.getLogIndex() >= index) {
                add(change.getLogIndex(), change.getItem().getKey().toStringUtf8());
            }
            // The next page may have more changes of the same entry.
            to = Math.max(to, change.getLogIndex() - 1);
        }
        nextRevision = Math.max(nextRevision, page.getThrough() + 1);
        skip = page.getSkip();
        if (page.getThrough() >= page.getRevision()) {
            to = Math.max(to, Math.max(committed, index));
        }
    }

    private void add(long index, String key) {
        if (!wanted.test(key)) {
            return;
        }
        Deleted before = deletions.getOrDefault(index, Deleted.NONE);
        List<String> first = new ArrayList<>(before.first());
        if (first.size() < NAMED) {
            first.add(key);
        }
        deletions.put(index, new Deleted(before.count() + 1, first));
    }
}
