package io.raftd.kv.mvcc;

import io.raftd.kv.command.Declined;
import io.raftd.node.port.StateMachine;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens views of the store for readers that take more than one turn. A reader is the answer to
 * {@link #QUERY}. Use it at once: unlike its views, it is valid only until the next write. Views
 * belong to the event loop.
 */
public final class StoreReader implements StateMachine.Answer {
    /** Asks the store for a reader. */
    public static final StateMachine.Query QUERY = new StateMachine.Query() {};

    private final KeySpace keys;
    private final Supplier<History> currentHistory;

    public StoreReader(KeySpace live) {
        keys = live.visible();
        currentHistory = live::history;
    }

    public long revision() {
        return keys.revision();
    }

    /** Returns the oldest revision at which a watch can start. */
    public long oldestRevision() {
        return Math.max(keys.oldestReadable(), Math.min(keys.oldestRevision(), revision()));
    }

    /** Returns the revision from which this node has every change. See {@link #retainFrom}. */
    public long oldestRetained() {
        return keys.oldestReadable();
    }

    public boolean keepsHistory() {
        return keys.keepsHistory();
    }

    /** Returns why a client cannot read at a revision, or null if it can. 0 is the newest. */
    public @Nullable Declined check(long revision) {
        return keys.check(revision, oldestRevision());
    }

    /**
     * Opens a view of the keys.
     *
     * @param revision 0 for the newest revision, or from one before {@link #oldestRetained} on
     */
    public KeyView keys(long revision) {
        if (revision != 0 && (revision < oldestRetained() - 1 || revision > revision())) {
            throw new IllegalArgumentException("revision " + revision + " is not within "
                    + (oldestRetained() - 1) + " to " + revision());
        }
        return new KeyView(keys.at(revision), currentHistory);
    }

    public HistoryView history() {
        return new HistoryView(keys);
    }

    /**
     * Keeps the changes from a revision on in this node's history, even if the replicated history
     * drops them. Long.MAX_VALUE keeps none. The caller must bound {@link #overflowBytes}. A
     * restore or an installed snapshot drops them all the same, and resets the setting.
     */
    public void retainFrom(long revision) {
        currentHistory.get().retainFrom(revision);
    }

    /** Returns the size of the changes that this node keeps beyond the replicated history. */
    public long overflowBytes() {
        return keys.history().overflowBytes();
    }

    /** Like {@link #leases}, but cheaper, and valid only until the next write. */
    public LeaseView currentLeases() {
        return new LeaseView(keys.leases(), keys.nowMs());
    }

    public LeaseView leases() {
        return new LeaseView(keys.leases().fork(), keys.nowMs());
    }
}
