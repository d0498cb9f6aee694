package io.raftd.kv.mvcc;

import io.raftd.accounts.Accounts;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Declined;
import io.raftd.kv.history.ChangeCursor;
import io.raftd.node.port.StateMachine;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives read access to the store as of the last complete revision. The store answers {@link #QUERY}
 * with a reader, which is valid only until the next write. A read that takes several turns of the
 * event loop must open a <i>view</i>, such as {@link #keys} or {@link #leases}, which later writes
 * do not affect. Use readers and views only on the event loop.
 */
public final class StoreReader implements StateMachine.Answer {
    /** Asks the store for a reader. */
    public static final StateMachine.Query QUERY = new StateMachine.Query() {};

    private final KeySpace keys;
    private final KeySpace live;
    private final LongSupplier viewBytes;
    private final boolean writtenTo;
    private final long importedAt;

    public StoreReader(KeySpace live, LongSupplier viewBytes, boolean writtenTo, long importedAt) {
        this.importedAt = importedAt;
        this.writtenTo = writtenTo;
        keys = live.visible();
        this.live = live;
        this.viewBytes = viewBytes;
    }

    public long revision() {
        return keys.revision();
    }

    /** Returns whether a client has changed a key. The store then refuses an import from etcd. */
    public boolean isWrittenTo() {
        return writtenTo;
    }

    /** Returns the revision up to which all keys come from the last import, or 0. */
    public long importedAt() {
        return importedAt;
    }

    /** Returns the oldest revision at which a watch can start. */
    public long oldestRevision() {
        return Math.max(keys.oldestReadable(), Math.min(keys.oldestRevision(), revision()));
    }

    /**
     * Returns the first revision that a watch from {@code from} must read. 0 stands for the next
     * revision, and a revision that is known to have no changes is skipped.
     */
    public long watchStart(long from) {
        return from == 0 ? revision() + 1 : keys.retention().skipEmpty(from);
    }

    /** Returns the revision from which this node has every change. See {@link #retainFrom}. */
    public long oldestRetained() {
        return keys.oldestReadable();
    }

    /** See {@link io.raftd.kv.history.HistoryRetention#oldestResumable}. */
    public long oldestResumable() {
        return keys.retention().oldestResumable();
    }

    /** Returns the oldest revision that {@link #keys} can show. */
    public long oldestViewable() {
        return keys.oldestViewable();
    }

    /** Returns whether the store has dropped its data to free memory for loading a snapshot. */
    public boolean isDiscarded() {
        return keys.history().isClosed();
    }

    /** Returns how much memory the open views may keep alive. */
    public long viewBytes() {
        return viewBytes.getAsLong();
    }

    /** Returns the approximate size of the changes at and after a revision. */
    public long bytesFrom(long revision) {
        return keys.history().bytesFrom(revision);
    }

    /** Returns whether some changes at or after a revision must be read from disk. */
    public boolean isCold(long revision) {
        return keys.history().isCold(revision);
    }

    public Accounts accounts() {
        return keys.accounts();
    }

    /** Returns the index of the last applied entry. */
    public long appliedIndex() {
        return keys.index();
    }

    /** Returns the term of the last applied entry. It is known only if {@link #keepsHistory}. */
    public long appliedTerm() {
        return keys.leases().term();
    }

    /**
     * Returns whether the store has applied the entry that starts its history, which a watch needs.
     * That is a cluster's first entry, or the migration if an old release has stored the state.
     */
    public boolean keepsHistory() {
        return keys.keepsHistory();
    }

    /** Returns why a client cannot read at a revision, or null if it can. 0 is the newest. */
    public @Nullable Declined check(long revision) {
        return keys.check(revision, Math.max(oldestRevision(), oldestViewable()));
    }

    /**
     * Opens a view of the keys.
     *
     * @param revision 0 for the newest revision, or from {@link #oldestViewable} on
     */
    public KeyView keys(long revision) {
        return new KeyView(at(revision), live.counts);
    }

    /** Starts to look up one key, at a revision as for {@link #keys}. */
    public KeyLookup lookUp(byte[] key, long revision) {
        return new KeyLookup(at(revision), key);
    }

    private KeysAt at(long revision) {
        if (revision != 0 && (revision < oldestViewable() || revision > revision())) {
            throw new IllegalArgumentException("revision " + revision
                    + " is outside the readable range " + oldestViewable() + " to " + revision());
        }
        return keys.at(revision);
    }

    /**
     * Returns a cursor over the changes from a revision on. A revision and an index within it name
     * the same change on every node.
     *
     * @param from at least {@link #oldestRetained}
     * @param skip how many changes of that revision to leave out
     * @param withPrevious the keys whose previous items are wanted, or null for none. Each such
     *     item may take a read of its own.
     */
    public ChangeCursor changes(long from, long skip, @Nullable KeyRange withPrevious) {
        if (from < oldestRetained()) {
            throw new IllegalArgumentException("revision " + from
                    + " is older than the oldest retained revision, " + oldestRetained());
        }
        return new ChangeCursor(keys.history(), keys.base(), from, skip, revision(), withPrevious);
    }

    /**
     * Keeps the changes from a revision on in this node's history, even if the replicated history
     * drops them. Long.MAX_VALUE keeps none. A restore, an installed snapshot or lack of disk space
     * drops them all the same.
     */
    public void retainFrom(long revision) {
        keys.retention().retainFrom(revision);
    }

    /** Like {@link #leases}, but cheaper, and valid only until the next write. */
    public LeaseView currentLeases() {
        return keys.leaseView();
    }

    /** Opens a view of the leases. */
    public LeaseView leases() {
        return new LeaseView(keys.leases().fork(), keys.nowMs(), live);
    }
}
