package io.raftd.kv;

import static java.util.Objects.requireNonNull;

import io.raftd.kv.command.Change;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Delete;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.CompareFailed;
import io.raftd.kv.command.CommandResult.NotRestored;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.CoordinationCommand;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Query.Get;
import io.raftd.kv.command.Query.Scan;
import io.raftd.kv.command.QueryResult.Got;
import io.raftd.kv.command.QueryResult.Page;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Abort;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.command.RestoreStep.Pair;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the store's items (keys with their values), and executes commands and queries. Every write
 * that changes a key increments the store's revision.
 *
 * <p>A restore first collects ("stages") a new set of items. Committing the restore replaces the
 * current items at once, except for keys that have a lease. Each item stores its revisions relative
 * to the last restore, so the commit does not have to update or rehash the staged items. Clients
 * see the stored revision plus {@link #base}.
 */
final class Items implements Command.Handler<CommandResult>, RestoreStep.Handler<CommandResult> {
    /** The hash seed of an item: "item" in ASCII. */
    private static final long ITEM_TAG = 0x6974656dL;

    private OrderedMap<Cell> cells;
    /** The store's revision, relative to the last restore. */
    private long revision;

    private long digest;
    private long bytes;

    private @Nullable Restored restored;
    private @Nullable StagedRestore staging;
    /** The cluster time (the leader's timestamp) of the log entry being applied. */
    private long nowMs;

    /** The index of the log entry being applied. */
    private long index;

    private LeaseTable leases = new LeaseTable(0, 0);
    private ChangeHistory history = new ChangeHistory(0, 0);
    private Consumer<Change> listener = change -> {};

    /** Whether a key has changed since the last {@link #endRevision}. */
    private boolean changing;

    /** The leases that have lost a key in the current revision. */
    private final List<Long> shrunk = new ArrayList<>();

    Items() {
        this(new OrderedMap<>(), 0, new Sums(0, 0), null, null);
    }

    /** Two totals over all items: their hashes, and their estimated heap sizes. */
    record Sums(long digest, long bytes) {}

    /** Wraps existing cells. {@code sums} must be the totals of those cells. */
    Items(
            OrderedMap<Cell> cells,
            long revision,
            Sums sums,
            @Nullable Restored restored,
            @Nullable StagedRestore staging) {
        this.cells = cells;
        this.revision = revision;
        this.digest = sums.digest;
        this.bytes = sums.bytes;
        this.restored = restored;
        this.staging = staging;
    }

    /**
     * Returns an independent copy. The copy shares the items, so its cost does not depend on their
     * number.
     */
    Items fork() {
        return new Items(
                        cells.fork(),
                        revision,
                        new Sums(digest, bytes),
                        restored,
                        staging == null ? null : staging.fork())
                .with(leases.fork(), history.fork());
    }

    /** Sets the leases and the history, and returns this object. */
    Items with(LeaseTable leaseTable, ChangeHistory changes) {
        leases = leaseTable;
        history = changes;
        return this;
    }

    LeaseTable leases() {
        return leases;
    }

    ChangeHistory history() {
        return history;
    }

    Consumer<Change> listener() {
        return listener;
    }

    void listen(Consumer<Change> changes) {
        listener = changes;
    }

    /**
     * Returns whether the store keeps leases and a history of changes. It keeps them once the
     * cluster has reached the feature level {@link CoordinationCommand#LEVEL}.
     */
    boolean keepsHistory() {
        return history.limit() > 0;
    }

    /**
     * Returns the revision at which the history starts. The history holds all changes of this
     * revision and of later revisions.
     */
    long oldestRevision() {
        return keepsHistory() ? history.oldest() : revision() + 1;
    }

    /**
     * Starts to keep leases and a history. This step increments the revision, so that an empty
     * store is at revision 1, as in etcd.
     */
    void raiseLevel(long term) {
        revision++;
        with(
                new LeaseTable(term, 0),
                new ChangeHistory(ChangeHistory.MAX_BYTES, revision() == 1 ? 0 : revision()));
    }

    /**
     * Prepares this state for use in a new cluster. Advances the revision by {@code skipped},
     * discards the history and any restore in progress, and renews all leases.
     */
    void restart(long skipped) {
        revision += skipped;
        staging = null;
        history = new ChangeHistory(history.limit(), revision());
        leases.byId().fork().forEach((id, lease) -> {
            leases.start(lease.id(), lease.ttlMs(), lease.implicit());
            return true;
        });
    }

    /** Returns a new lease id. The id is the same on every replica. */
    long unusedLeaseId() {
        return leases.unusedId(
                new StateHash(index).add(nowMs).add(revision()).add(leases.digest()));
    }

    long revision() {
        return base() + revision;
    }

    long revisionSinceRestore() {
        return revision;
    }

    /** Returns the last committed restore, or null if there was none. */
    @Nullable
    Restored restored() {
        return restored;
    }

    /** Returns the restore in progress, or null. */
    @Nullable
    StagedRestore staging() {
        return staging;
    }

    /** Returns the store's revision just before the last restore, or 0 if there was none. */
    long base() {
        return restored == null ? 0 : restored.before;
    }

    OrderedMap<Cell> cells() {
        return cells;
    }

    /** Returns the sum of the hashes of the items, leases, history and restores. */
    long digest() {
        return digest
                + (keepsHistory() ? leases.digest() + history.digest() : 0)
                + (restored == null ? 0 : restored.hash())
                + (staging == null ? 0 : staging.hash());
    }

    /** Returns the estimated heap size of the items. See {@link Pair#bytes()}. */
    long bytes() {
        return bytes;
    }

    /** Advances the cluster time, and drops the staged restore if it has expired. */
    void advance(long toIndex, long toMs) {
        index = toIndex;
        nowMs = toMs;
        if (staging != null && staging.mark().expiresMs() <= toMs) {
            staging = null;
        }
    }

    /**
     * A committed restore.
     *
     * @param before the store's revision just before the commit
     */
    record Restored(UUID id, long before) {
        /** The hash seed: "restored" in ASCII. */
        private static final long RESTORED_TAG = 0x726573746f726564L;

        long hash() {
            return new StateHash(RESTORED_TAG)
                    .add(id.getMostSignificantBits())
                    .add(id.getLeastSignificantBits())
                    .add(before)
                    .end();
        }
    }

    /**
     * The value and metadata of one key. The revisions are relative to the last restore. The hash
     * also covers the key.
     */
    record Cell(
            byte[] value,
            long createRevision,
            long modRevision,
            long version,
            long lease,
            long hash) {
        static Cell of(
                byte[] key,
                byte[] value,
                long createRevision,
                long modRevision,
                long version,
                long lease) {
            StateHash hash = new StateHash(ITEM_TAG)
                    .add(key)
                    .add(value)
                    .add(createRevision)
                    .add(modRevision)
                    .add(version);
            // A key without a lease must hash as it does in a release without leases.
            if (lease != 0) {
                hash.add(lease);
            }
            return new Cell(value, createRevision, modRevision, version, lease, hash.end());
        }

        /**
         * Returns the cell of a restored key. Its revisions are 1, because relative revisions count
         * the restore as the first write.
         */
        static Cell restored(byte[] key, byte[] value) {
            return of(key, value, 1, 1, 1, 0);
        }

        Item item(byte[] key, long base) {
            return new Item(key, value, base + createRevision, base + modRevision, version, lease);
        }
    }

    @Override
    public CommandResult put(Put c) {
        return write(c.key(), c.value(), 0);
    }

    @Override
    public CommandResult delete(Delete c) {
        boolean existed = remove(c.key());
        return new Written(revision(), existed, 0);
    }

    @Override
    public CommandResult compareAndSet(CompareAndSet c) {
        Cell old = cells.get(c.key());
        if (isAsExpected(c.expect(), old)) {
            return write(c.key(), c.value(), 0);
        }
        return old == null
                ? new CompareFailed(0, 0, 0)
                : new CompareFailed(
                        base() + old.createRevision, base() + old.modRevision, old.version);
    }

    @Override
    public CommandResult increment(Increment c) {
        Cell old = cells.get(c.key());
        OptionalLong number = old == null ? OptionalLong.of(0) : number(old.value);
        if (number.isEmpty()) {
            return Rejected.NOT_A_NUMBER;
        }
        long before = number.getAsLong();
        long after = before + c.by();
        if ((c.by() < 0) != (after < before)) {
            return Rejected.OVERFLOW;
        }
        return write(c.key(), Long.toString(after).getBytes(StandardCharsets.US_ASCII), after);
    }

    /** Stores a value. {@code number} is the result of an increment, or 0 for other writes. */
    private CommandResult write(byte[] key, byte[] value, long number) {
        Cell cell = store(key, value, 0);
        return new Written(revision(), cell.version > 1, number);
    }

    /**
     * Writes a key in the current revision. {@code lease} is the id of an existing lease, or 0 for
     * no lease.
     */
    Cell store(byte[] key, byte[] value, long lease) {
        beginRevision();
        return cells.update(key, old -> {
            Cell cell = old == null
                    ? Cell.of(key, value, revision, revision, 1, lease)
                    : Cell.of(key, value, old.createRevision, revision, old.version + 1, lease);
            changed(key, old, cell);
            return cell;
        });
    }

    /** Deletes a key in the current revision, and returns whether the key existed. */
    boolean remove(byte[] key) {
        Cell old = cells.remove(key);
        if (old != null) {
            beginRevision();
            changed(key, old, null);
        }
        return old != null;
    }

    private void beginRevision() {
        revision += changing ? 0 : 1;
        changing = true;
    }

    /** Ends the current revision, so that the next change starts a new revision. */
    void endRevision() {
        changing = false;
        history.trim();
        if (!shrunk.isEmpty()) {
            shrunk.forEach(leases::removeIfUnused);
            shrunk.clear();
        }
    }

    private void changed(byte[] key, @Nullable Cell before, @Nullable Cell after) {
        account(key, before, after);
        if (!keepsHistory()) {
            return;
        }
        long oldLease = before == null ? 0 : before.lease;
        leases.move(key, oldLease, after == null ? 0 : after.lease);
        if (oldLease != 0) {
            shrunk.add(oldLease);
        }
        ChangeHistory.Kept kept = new ChangeHistory.Kept(key, revision(), before, after);
        history.add(kept);
        listener.accept(kept.change(base()));
    }

    private void account(byte[] key, @Nullable Cell before, @Nullable Cell after) {
        if (before != null) {
            digest -= before.hash;
            bytes -= Pair.bytes(key, before.value);
        }
        if (after != null) {
            digest += after.hash;
            bytes += Pair.bytes(key, after.value);
        }
    }

    @Override
    public CommandResult coordinate(CoordinationCommand command) {
        if (!keepsHistory()) {
            throw new IllegalStateException(
                    "entry " + index + " needs feature level " + CoordinationCommand.LEVEL);
        }
        return command.visit(new Coordinator(this));
    }

    private boolean isAsExpected(Expect expect, @Nullable Cell cell) {
        if (expect instanceof Expect.Value e) {
            return cell != null && Arrays.equals(cell.value, e.value());
        }
        if (expect instanceof Expect.Revision e) {
            return e.revision() == (cell == null ? 0 : base() + cell.modRevision);
        }
        return cell == null;
    }

    @Override
    public CommandResult restore(RestoreStep step) {
        return step.step(this);
    }

    @Override
    public CommandResult begin(Begin begin) {
        if (begin.bytes() > RestoreStep.MAX_BYTES) {
            return NotRestored.TOO_LARGE;
        }
        boolean begun = staging != null && staging.begin().equals(begin);
        if (!begun) {
            staging = new StagedRestore(begin, nowMs);
        }
        return new Written(revision(), begun, 0);
    }

    @Override
    public CommandResult batch(Batch batch) {
        StagedRestore staged = staging(batch.id());
        if (staged == null) {
            return NotRestored.NO_STAGING;
        }
        if (staged.has(batch)) {
            return new Written(revision(), true, 0);
        }
        NotRestored rejection = staged.rejection(batch);
        if (rejection != null) {
            return rejection;
        }
        staged.add(batch, nowMs);
        return new Written(revision(), false, 0);
    }

    @Override
    public CommandResult commit(Commit commit) {
        if (restored != null && restored.id.equals(commit.id())) {
            return new Written(restored.before + 1, true, 0);
        }
        StagedRestore staged = staging(commit.id());
        if (staged == null) {
            return NotRestored.NO_STAGING;
        }
        if (!staged.isComplete()) {
            return NotRestored.INCOMPLETE;
        }
        OrderedMap<Cell> replaced = cells;
        restored = new Restored(commit.id(), revision());
        cells = staged.cells();
        digest = staged.mark().digest();
        bytes = staged.mark().bytes();
        keepExpiringKeys(replaced, revision);
        revision = 1;
        staging = null;
        history = new ChangeHistory(history.limit(), revision() + 1);
        return new Written(revision(), false, 0);
    }

    /**
     * Copies the keys that have a lease from the replaced items into the restored items. The
     * restore has raised {@link #base} by {@code shift}, so this method lowers the stored revisions
     * of these keys by the same amount. Clients thus see the same revisions as before. Locks depend
     * on these revisions, and therefore keep their holders and fencing tokens.
     */
    private void keepExpiringKeys(OrderedMap<Cell> replaced, long shift) {
        leases.keys().forEach((link, key) -> {
            Cell old = requireNonNull(replaced.get(key));
            Cell kept = Cell.of(
                    key,
                    old.value,
                    old.createRevision - shift,
                    old.modRevision - shift,
                    old.version,
                    old.lease);
            account(key, cells.put(key, kept), kept);
            return true;
        });
    }

    @Override
    public CommandResult abort(Abort abort) {
        boolean existed = staging(abort.id()) != null;
        if (existed) {
            staging = null;
        }
        return new Written(revision(), existed, 0);
    }

    private @Nullable StagedRestore staging(UUID id) {
        return staging != null && staging.begin().id().equals(id) ? staging : null;
    }

    /**
     * Parses the value as a number. Returns empty if {@link Long#toString(long)} could not have
     * produced the text.
     */
    private static OptionalLong number(byte[] value) {
        String text = new String(value, StandardCharsets.ISO_8859_1);
        try {
            long number = Long.parseLong(text);
            return text.equals(Long.toString(number))
                    ? OptionalLong.of(number)
                    : OptionalLong.empty();
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    @Nullable
    Item item(byte[] key) {
        Cell cell = cells.get(key);
        return cell == null ? null : cell.item(key, base());
    }

    Got get(Get get) {
        return new Got(item(get.key()), revision());
    }

    Page scan(Scan scan) {
        PageBuilder page = new PageBuilder(scan, base());
        cells.forEachFrom(page.from(), page);
        return new Page(page.items, page.more, revision(), cells.size());
    }

    /** Collects the items of one scan page. */
    private static final class PageBuilder implements OrderedMap.Visitor<Cell, RuntimeException> {
        private final Scan scan;
        private final long base;
        private final List<Item> items = new ArrayList<>();
        private long bytes;
        private boolean more;

        PageBuilder(Scan scan, long base) {
            this.scan = scan;
            this.base = base;
        }

        /**
         * Returns the smallest key that the page can contain. Appending a zero byte to a key gives
         * the next possible key.
         */
        byte[] from() {
            byte[] after = scan.after();
            boolean begun = after.length > 0 && Arrays.compareUnsigned(after, scan.prefix()) >= 0;
            return begun ? Arrays.copyOf(after, after.length + 1) : scan.prefix();
        }

        @Override
        public boolean visit(byte[] key, Cell cell) {
            int n = scan.prefix().length;
            if (key.length < n || !Arrays.equals(key, 0, n, scan.prefix(), 0, n)) {
                return false;
            }
            Item item = cell.item(key, base);
            more = isFull(item);
            if (!more) {
                items.add(item);
                bytes += item.bytes();
            }
            return !more;
        }

        private boolean isFull(Item next) {
            return !items.isEmpty() && bytes + next.bytes() > scan.maxBytes()
                    || scan.limit() > 0 && items.size() == scan.limit();
        }
    }
}
