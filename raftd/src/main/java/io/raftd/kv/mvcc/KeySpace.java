package io.raftd.kv.mvcc;

import static java.util.Objects.requireNonNull;

import io.raftd.accounts.Accounts;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Declined.Cause;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.history.History;
import io.raftd.kv.history.HistoryRetention;
import io.raftd.kv.history.OldValues;
import io.raftd.kv.history.Tombstones;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.PackedCell;
import io.raftd.kv.tree.StateHash;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys with their revisions. Each write also goes into the history, and moves the key to its
 * new lease. The writes between two calls of {@link #endRevision} share one revision.
 *
 * <p>A large revision is written over several turns. Its writer calls {@link #hideChanges} first.
 * Until the revision ends, readers get the state from before it ({@link #visible}).
 */
public final class KeySpace {
    /** A revision that visits more keys than this is written in slices. */
    public static final int SMALL_REVISION = 256;

    /** The hash seed: "accounts" in ASCII. */
    private static final long ACCOUNTS_TAG = 0x6163636f756e7473L;

    final KnownCounts counts = new KnownCounts();
    private KeyTable table;
    private LeaseTable leases;
    private final History history;
    private Tombstones tombstones;
    private Accounts accounts = Accounts.NONE;
    private long accountsHash;
    private BooleanSupplier lacksMemory = () -> false;

    /** The revision just before the last restore, or 0. Cells count their revisions from here. */
    private long base;

    private long revision;

    /** The index of the entry that is being applied, or was applied last. */
    private long index;

    /** The cluster time of that entry. */
    private long nowMs;

    /** Whether a key has changed since the last {@link #endRevision}. */
    private boolean changing;

    /** The leases that have lost a key in the current revision. */
    private final ArrayDeque<Long> shrunk = new ArrayDeque<>();

    /** What readers see while a large revision is being written. */
    private @Nullable KeySpace beforeChanges;

    /**
     * The state before the last large revision, if the tombstones had no space beside it. It shows
     * the older revisions in their place, for as long as memory allows.
     */
    private @Nullable KeySpace beforeDeletion;

    public KeySpace(History empty) {
        this(new KeyTable(), new LeaseTable(0, 0), empty, 0, 0);
    }

    public KeySpace(KeyTable table, LeaseTable leases, History history, long base, long revision) {
        this.table = table;
        this.leases = leases;
        this.history = history;
        tombstones = history.tombstones();
        this.base = base;
        this.revision = revision;
    }

    /** Returns a read-only copy in O(1), which shares the history. Close it with {@link #unpin}. */
    public KeySpace pin() {
        KeySpace copy = new KeySpace(table.pin(), leases.fork(), history, base, revision);
        copy.tombstones = tombstones.pin();
        copy.accounts = accounts;
        copy.advance(index, nowMs);
        return copy;
    }

    /** Returns the tombstones, which a pinned copy has as they were then. */
    public Tombstones tombstones() {
        return tombstones;
    }

    public void unpin() {
        table.tree().unpin();
        tombstones.tree().unpin();
    }

    /** Returns how much memory this pinned copy holds that the original has let go. */
    public long retainedBytes(KeySpace original) {
        return table.tree().retainedBytes()
                + Math.min(tombstones.bytes(), tombstones.tree().retainedBytes())
                + leases.retainedBytes(original.leases);
    }

    /** Returns the memory that only the readers of the state before a large revision need. */
    public long hiddenBytes() {
        return unsharedBytes(beforeChanges);
    }

    /** Returns the memory that only reads at old revisions need. */
    public long pastBytes() {
        return tombstones.bytes() + unsharedBytes(beforeDeletion);
    }

    /** Returns the memory of an earlier state, apart from what the history counts as its own. */
    private long unsharedBytes(@Nullable KeySpace earlier) {
        return earlier == null
                ? 0
                : Math.max(0, earlier.retainedBytes(this) - history.sharedBytes());
    }

    /** Sets when writers have to wait for memory. */
    public void pauseWhile(BooleanSupplier condition) {
        lacksMemory = condition;
    }

    public KeyTable table() {
        return table;
    }

    public LeaseTable leases() {
        return leases;
    }

    public History history() {
        return history;
    }

    public HistoryRetention retention() {
        return history.retention();
    }

    /** Returns the users and roles. They are no keys, and their changes take no revision. */
    public Accounts accounts() {
        return accounts;
    }

    public void setAccounts(Accounts changed) {
        accounts = changed;
        accountsHash = hash(changed);
    }

    /** Returns the accounts' share of the digest. */
    public static long hash(Accounts accounts) {
        return accounts.revision() == 0
                ? 0
                : new StateHash(ACCOUNTS_TAG).add(accounts.encoded()).end();
    }

    public long base() {
        return base;
    }

    public long revision() {
        return revision;
    }

    public long index() {
        return index;
    }

    public long nowMs() {
        return nowMs;
    }

    /** Returns whether the store keeps leases and a history. Only old stored data lacks them. */
    public boolean keepsHistory() {
        return history.isStarted();
    }

    /** Returns the revision from which every replica has every change. */
    public long oldestRevision() {
        return keepsHistory() ? retention().oldest() : revision + 1;
    }

    /** Returns the revision from which this replica has every change. */
    public long oldestReadable() {
        return keepsHistory() ? retention().oldestReadable() : revision + 1;
    }

    /** Returns the oldest revision at which this replica can show the keys. */
    public long oldestViewable() {
        long since = bridge() == null
                ? tombstones.since()
                : requireNonNull(beforeDeletion).tombstones.since();
        return Math.min(revision, Math.max(oldestReadable() - 1, since));
    }

    /** Returns {@link #beforeDeletion} if it still joins up with the tombstones. */
    private @Nullable KeySpace bridge() {
        return beforeDeletion != null
                        && tombstones.since() == beforeDeletion.revision + 1
                        && oldestReadable() <= tombstones.since()
                ? beforeDeletion
                : null;
    }

    /** Returns the sum of the hashes of the keys, the leases, the history and the accounts. */
    public long digest() {
        return table.digest()
                + (keepsHistory() ? leases.digest() + history.digest() : 0)
                + accountsHash;
    }

    /** Returns the leases, until the next write. */
    public LeaseView leaseView() {
        return new LeaseView(leases, nowMs, this);
    }

    /** Returns a new lease id. The id is the same on every replica. */
    public long unusedLeaseId() {
        return leases.unusedId(new StateHash(index).add(nowMs).add(revision).add(leases.digest()));
    }

    public @Nullable Item get(byte[] key) {
        return get(key, Integer.MAX_VALUE);
    }

    /** See {@link KeyCursor#item(int)}. */
    public @Nullable Item get(byte[] key, int maxValueBytes) {
        PackedCell cell = at(0).tree().find(key);
        return cell == null ? null : cell.unpack().item(key, base, maxValueBytes);
    }

    /**
     * Returns the keys at a revision from {@link #oldestViewable} on, or at the newest if it is 0.
     */
    public KeysAt at(long wanted) {
        if (history.isClosed()) {
            throw new IllegalStateException("the store was discarded at revision " + revision);
        }
        if (beforeDeletion != null && wanted != 0 && wanted <= beforeDeletion.revision) {
            return beforeDeletion.at(wanted);
        }
        return wanted == 0 || wanted == revision
                ? new KeysAt(revision, table.tree(), base, null)
                : new KeysAt(
                        wanted,
                        table.tree(),
                        base,
                        new KeysAt.Past(tombstones.tree(), new OldValues(history, wanted, base)));
    }

    /** Returns why a read at a revision fails if the history starts at {@code oldest}, or null. */
    public @Nullable Declined check(long wanted, long oldest) {
        if (wanted > revision) {
            return new Declined(Cause.FUTURE_REVISION, revision);
        }
        long least = Math.min(oldest, revision);
        return wanted != 0 && wanted < least ? new Declined(Cause.COMPACTED, least) : null;
    }

    /** Sets the index and the cluster time of the entry that is being applied. */
    public void advance(long toIndex, long toMs) {
        index = toIndex;
        nowMs = toMs;
    }

    /**
     * Starts to keep leases and a history. This takes a revision, so that an empty store is at
     * revision 1, as in etcd.
     */
    public void startHistory(long term) {
        revision++;
        leases = new LeaseTable(term, 0);
        history.start(MvccCommand.SMALL_HISTORY_BYTES, revision == 1 ? 0 : revision, revision);
    }

    /**
     * Skips revisions, empties the history, restarts the leases and forgets the key that signs
     * tokens, for use in a new cluster.
     */
    public void restart(long skipped, LeaseRestart restart) {
        leases.byId().fork().forEach((_, lease) -> {
            long ttlMs = leases.ttlAfter(restart, lease);
            leases.remove(lease.id());
            if (ttlMs > 0) {
                leases.start(lease.id(), ttlMs, lease.implicit(), lease.owner());
            } else {
                dropKeys(lease.id());
            }
            return true;
        });
        revision += skipped;
        if (keepsHistory()) {
            history.start(
                    retention().hasLedger() ? history.limit() : MvccCommand.SMALL_HISTORY_BYTES,
                    revision,
                    revision);
        }
        setAccounts(accounts.withoutKey());
    }

    /** Removes the keys of a lease without a trace in the history. */
    private void dropKeys(long lease) {
        for (byte[] key; (key = leases.keyAfter(lease, new byte[0])) != null; ) {
            table.update(key, _ -> null);
            leases.move(key, lease, 0);
        }
    }

    /** Replaces all keys in one revision, and empties the history. */
    public void replace(KeyTable restored) {
        table.tree().discard(table.bytes());
        table = restored;
        base = revision++;
        history.clear(revision + 1, revision);
    }

    /**
     * Replaces all keys and leases with those of another store, whose revisions they keep. Other
     * keys always mean a higher revision, or an open watch would not notice.
     */
    public void adopt(KeyTable imported, LeaseTable theirLeases, long theirRevision) {
        long least = imported.digest() == table.digest() ? revision : revision + 1;
        table.tree().discard(table.bytes());
        table = imported;
        leases.handOverTo(theirLeases);
        leases = theirLeases;
        base = 0;
        skipTo(Math.max(least, theirRevision));
    }

    /** Moves to a revision that is not lower. The history begins after it. */
    public void skipTo(long later) {
        forgetDeletion();
        revision = later;
        history.clear(revision + 1, revision);
    }

    /** Lets go of all data, which is charged to the open views. See {@link History#close}. */
    public void discard(Runnable then) {
        revision = visible().revision;
        showChanges();
        forgetDeletion();
        table.tree().discard(table.bytes());
        table = new KeyTable();
        leases = leases.emptied();
        history.close(then);
    }

    /** Writes a key. {@code lease} is the id of an existing lease, or 0. */
    public void put(byte[] key, byte[] value, long lease) {
        beginRevision();
        long now = revision - base;
        table.update(key, old -> {
            Cell cell = old == null
                    ? Cell.of(key, value, now, now, 1, lease)
                    : Cell.of(key, value, old.createRevision(), now, old.version() + 1, lease);
            return keepsHistory() ? record(key, old, cell.at(history.end())) : cell;
        });
    }

    /** Deletes a key, and returns whether it existed. */
    public boolean delete(byte[] key) {
        if (table.tree().find(key) == null) {
            return false;
        }
        deleteExisting(key);
        return true;
    }

    /** Deletes a key that the caller has just found. */
    public void deleteExisting(byte[] key) {
        beginRevision();
        table.update(key, old -> keepsHistory() ? record(key, old, null) : null);
    }

    private void beginRevision() {
        revision += changing ? 0 : 1;
        changing = true;
    }

    /** Records a change, and returns {@code after}. */
    private @Nullable Cell record(byte[] key, @Nullable Cell before, @Nullable Cell after) {
        long oldLease = before == null ? 0 : before.lease();
        long newLease = after == null ? 0 : after.lease();
        if (oldLease != newLease) {
            leases.move(key, oldLease, newLease);
            if (oldLease != 0 && (shrunk.isEmpty() || shrunk.getLast() != oldLease)) {
                shrunk.add(oldLease);
            }
        }
        history.add(key, revision, index, nowMs, before, after);
        return after;
    }

    /** Returns the state that readers may see. */
    public KeySpace visible() {
        return beforeChanges == null ? this : beforeChanges;
    }

    /** Hides the coming revision from readers until it ends, so that its writer can pause. */
    public void hideChanges() {
        forgetDeletion();
        beforeChanges = pin();
        history.shareWith(beforeChanges.table.tree());
    }

    /** Returns whether a writer must pause. It never does where readers would see half a write. */
    public boolean mustPause(WorkBudget budget) {
        if (changing && beforeChanges == null) {
            return false;
        }
        if (history.isCongested() || lacksMemory.getAsBoolean()) {
            budget.suspend();
        }
        return budget.isUsedUp();
    }

    /**
     * Ends the current revision and shows it to readers. Returns false if this has paused, and must
     * be called again.
     */
    public boolean endRevision(WorkBudget budget) {
        while (!shrunk.isEmpty()) {
            if (mustPause(budget)) {
                return false;
            }
            budget.spend(WorkBudget.KEY);
            leases.removeIfUnused(shrunk.remove());
        }
        changing = false;
        retention().endRevision();
        showChanges();
        if (beforeDeletion != null && (bridge() == null || pastBytes() > history.spareBytes())) {
            forgetDeletion();
        }
        return true;
    }

    private void showChanges() {
        if (beforeChanges != null) {
            beforeDeletion = beforeChanges;
            beforeChanges = null;
            history.shareWith(null);
        }
    }

    private void forgetDeletion() {
        if (beforeDeletion != null) {
            beforeDeletion.unpin();
            beforeDeletion = null;
        }
    }
}
