package io.raftd.kv;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.apply.CommandDispatcher;
import io.raftd.kv.apply.LeaseForecast;
import io.raftd.kv.apply.Queries;
import io.raftd.kv.apply.Restores;
import io.raftd.kv.apply.ResumableTask;
import io.raftd.kv.apply.StagedRestore;
import io.raftd.kv.apply.StateGrowth;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Nothing;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.history.History;
import io.raftd.kv.history.HistoryPolicy;
import io.raftd.kv.history.HistorySpace;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.KeyTable;
import io.raftd.kv.mvcc.LeaseRestart;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.kv.tree.StateHash;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateTooLarge;
import io.raftd.node.port.Worker;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state machine: an ordered map from keys to versioned values. Its state also
 * includes the client sessions that deduplicate writes, and any restore in progress.
 */
public final class KeyValueStore implements StateMachine {

    /** The hash seed of the store's counters: "store" in ASCII. */
    private static final long STORE_TAG = 0x73746f7265L;

    /** A new cluster starts at this revision or a higher one. See {@link #forNewCluster}. */
    public static final long SKIPPED_REVISIONS = 1_000_000_000;

    private static final KeyTable NO_KEYS = new KeyTable();

    private final KeySpace keys;
    private final Restores restores;
    private Sessions sessions;
    private final CommandDispatcher runner;
    private final HistorySpace space;
    private final StoreHeap heap;
    private final List<StoreSnapshot> snapshots = new ArrayList<>(1);
    private HistoryPolicy policy = HistoryPolicy.DEFAULT;

    /** The entry that has paused, or null between two entries. */
    private @Nullable ResumableTask<CommandResult> applying;

    /** What the store reports about itself once it is discarded. */
    private @Nullable QueryResult lastTotals;

    /** Creates an empty store that has no files and no limits. */
    public KeyValueStore() {
        this(HistorySpace.inHeap(), StoreHeap.UNLIMITED);
    }

    /** Creates an empty store. One that {@link #read} returns takes over its files and its heap. */
    public KeyValueStore(HistorySpace space, StoreHeap heap) {
        this(space, heap, new KeySpace(new History(space)));
    }

    private KeyValueStore(HistorySpace space, StoreHeap heap, KeySpace empty) {
        this(space, heap, empty, new Restores(empty, null, null, 0), new Sessions());
    }

    KeyValueStore(
            HistorySpace space,
            StoreHeap heap,
            KeySpace keys,
            Restores restores,
            Sessions sessions) {
        this.space = space;
        this.heap = heap;
        this.keys = keys;
        this.restores = restores;
        this.sessions = sessions;
        runner = new CommandDispatcher(keys, restores);
        keys.history().limitHeap(() -> heap.spare(usedBytes() + snapshotBytes()));
        keys.history().leaveSpare(heap.leastSpare());
        keys.pauseWhile(this::waitsForSnapshot);
    }

    /** Returns whether a snapshot keeps too much old data. It is hurried long before that. */
    private boolean waitsForSnapshot() {
        if (snapshots.isEmpty()) {
            return false;
        }
        long spare = heap.spare(usedBytes());
        if (heapBytes() > spare && snapshotBytes() > spare / 16 || snapshotBytes() > spare / 2) {
            snapshots.forEach(StoreSnapshot::hurry);
        }
        return snapshotBytes() > spare;
    }

    /** Returns the memory that the store cannot give up. */
    private long usedBytes() {
        return heapBytes()
                + staged().bytes()
                + keys.hiddenBytes()
                + keys.history().heapBytes();
    }

    private KeyTable staged() {
        StagedRestore staging = restores.staging();
        return staging == null ? NO_KEYS : staging.table();
    }

    private long snapshotBytes() {
        long bytes = 0;
        for (StoreSnapshot snapshot : snapshots) {
            bytes += snapshot.retainedBytes();
        }
        return bytes;
    }

    /** Returns the memory for views. A snapshot that is being loaded may need all that is spare. */
    private long viewBytes() {
        return heap.spare(
                lastTotals != null
                        ? heap.bytes()
                        : usedBytes() + snapshotBytes() + keys.pastBytes());
    }

    @Override
    public void runOn(Worker writes, Worker reads) {
        keys.history().runOn(writes, reads);
    }

    @Override
    public void loadedAt(int featureLevel) {
        keys.history().allow(featureLevel);
    }

    @Override
    public void checkFiles() {
        keys.retention().check();
    }

    /**
     * Sets how much history to ask for as the leader, and returns this store. A store that
     * {@link #read} returns has the same policy.
     */
    public KeyValueStore keeping(HistoryPolicy history) {
        policy = history;
        return this;
    }

    /**
     * Turns this store into the initial state of a new cluster, and returns it. It then has no
     * history of changes.
     *
     * <p>The old cluster may have accepted more writes after it reached this state. Its clients may
     * still use the revisions of those writes as fencing tokens or watch positions. The revision
     * therefore jumps ahead, so that the new cluster does not reuse those revisions.
     */
    public KeyValueStore forNewCluster(long skippedRevisions, LeaseRestart leases) {
        keys.restart(skippedRevisions, leases);
        restores.expire(Long.MAX_VALUE);
        return this;
    }

    KeySpace keys() {
        return keys;
    }

    Restores restores() {
        return restores;
    }

    Sessions sessions() {
        return sessions;
    }

    /** Returns the index of the last applied entry, or 0 if there is none. */
    long appliedIndex() {
        return keys.index();
    }

    /** Returns the cluster time (the leader's timestamp) of the last applied entry. */
    long clusterTimeMs() {
        return keys.nowMs();
    }

    /**
     * Applies the next log entry to its end.
     *
     * @throws IllegalStateException if the entry is out of order or its command is malformed. The
     *     store must not be used afterwards.
     */
    @Override
    public CommandResult apply(Entry entry) {
        return requireNonNull(apply(entry, new WorkBudget(Long.MAX_VALUE)));
    }

    @Override
    public @Nullable CommandResult apply(Entry entry, WorkBudget budget) {
        ResumableTask<CommandResult> task = applying;
        if (task == null) {
            if (keys.mustPause(budget)) {
                return null;
            }
            if (!heap.holds(
                    heapBytes() + staged().bytes(), keys.table().size() + staged().size())) {
                throw new StateTooLarge(heapBytes() + staged().bytes());
            }
            budget.spend(WorkBudget.KEY + entry.payloadLength());
            advanceTo(entry);
            task = entry.type() == EntryType.COMMAND
                    ? start(decode(entry))
                    : new Applying(_ -> new Nothing(), null);
        }
        CommandResult result = task.run(budget);
        applying = result == null ? task : null;
        return result;
    }

    /** Does what every entry does, whatever its type: it moves the clocks. */
    private void advanceTo(Entry entry) {
        if (entry.index() != appliedIndex() + 1) {
            throw new IllegalStateException(
                    "index " + entry.index() + " does not follow appliedIndex " + appliedIndex());
        }
        if (entry.clusterTimeMs() < clusterTimeMs()) {
            throw new IllegalStateException("entry " + entry
                    + " would move the cluster time back from " + clusterTimeMs() + " ms to "
                    + entry.clusterTimeMs() + " ms");
        }
        keys.leases().advance(entry.term(), entry.clusterTimeMs() - clusterTimeMs());
        keys.advance(entry.index(), entry.clusterTimeMs());
        sessions.sweep(clusterTimeMs());
        restores.expire(clusterTimeMs());
        if (entry.type() == EntryType.CONFIGURATION) {
            int level = ConfigurationCodec.decode(entry.payload()).featureLevel();
            if (level >= MvccCommand.LEVEL && !keys.keepsHistory()) {
                keys.startHistory(entry.term());
            }
            keys.history().allow(level);
        }
    }

    private ResumableTask<CommandResult> start(Proposal proposal) {
        SessionStamp stamp = proposal.hasSession() ? proposal.stamp() : null;
        CommandResult known = stamp == null ? null : sessions.admit(stamp, clusterTimeMs());
        if (known == null && proposal.isOutdated(keys.accounts())) {
            return new Applying(_ -> CommandResult.Rejected.RIGHTS_CHANGED, null);
        }
        return known == null
                ? new Applying(runner.start(proposal.command()), stamp)
                : new Applying(_ -> known, null);
    }

    /** Runs a command, caches its result in its session, and then tidies up. */
    private final class Applying implements ResumableTask<CommandResult> {
        private final ResumableTask<CommandResult> command;
        private final @Nullable SessionStamp stamp;
        private @Nullable CommandResult result;

        Applying(ResumableTask<CommandResult> command, @Nullable SessionStamp stamp) {
            this.command = command;
            this.stamp = stamp;
        }

        @Override
        public @Nullable CommandResult run(WorkBudget budget) {
            if (result == null) {
                result = command.run(budget);
                if (result == null) {
                    return null;
                }
                if (stamp != null) {
                    sessions.record(stamp, result);
                }
            }
            return keys.endRevision(budget) && keys.retention().reclaim(budget) ? result : null;
        }
    }

    @Override
    public boolean needsMigration() {
        return !keys.history().mayReferBack() || keys.retention().hasLedger();
    }

    /**
     * Returns the command that adapts the history to the {@link HistoryPolicy}, if one is due. The
     * first one drops no change, and only ends the history's ledger.
     */
    @Override
    public List<byte[]> maintenance(long nowMs, long maxStateBytes) {
        History history = keys.history();
        if (!history.mayReferBack()) {
            return List.of();
        }
        MvccCommand due = history.retention().hasLedger()
                ? new MvccCommand.TrimHistory(history.retention().oldest())
                : policy.command(history, nowMs, maxStateBytes);
        return due == null ? List.of() : List.of(encode(due));
    }

    @Override
    public List<byte[]> expiries(long nowMs, long maxKeys) {
        long sinceEntryMs = nowMs - clusterTimeMs();
        if (sinceEntryMs < keys.leases().tickMs()) {
            return List.of();
        }
        int overdue = keys.leases().countOverdue(sinceEntryMs, maxKeys);
        // Even if no lease is overdue, one entry is due, which advances the leases' clock.
        int entries = 1 + Math.max(0, overdue - 1) / MvccCommand.Expire.MAX_LEASES;
        return Collections.nCopies(entries, encode(new MvccCommand.Expire()));
    }

    @Override
    public boolean hasLeaseOverdueAt(long timeMs) {
        return keys.leases().hasOverdue(timeMs - clusterTimeMs());
    }

    @Override
    public Forecast forecast() {
        LeaseForecast leases = new LeaseForecast(keys);
        return (command, timeMs) ->
                leases.next(CommandCodec.decode(command, 0, command.length), timeMs);
    }

    private static byte[] encode(Command command) {
        return CommandCodec.encode(new Proposal(SessionStamp.NONE, command));
    }

    private static Proposal decode(Entry entry) {
        try {
            return CommandCodec.decode(
                    entry.buffer(), entry.payloadOffset(), entry.payloadLength());
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(
                    "entry " + entry + " holds no command: " + e.getMessage(), e);
        }
    }

    /**
     * Answers a {@link io.raftd.kv.command.Query} or {@link StoreReader#QUERY}.
     *
     * @throws IllegalArgumentException for any other query
     */
    @Override
    public Answer query(Query query) {
        if (query instanceof io.raftd.kv.command.Query known) {
            return query(known);
        }
        if (query.equals(StoreReader.QUERY)) {
            return reader();
        }
        throw new IllegalArgumentException("the store does not support this query: " + query);
    }

    public QueryResult query(io.raftd.kv.command.Query query) {
        return lastTotals != null && query instanceof io.raftd.kv.command.Query.Totals
                ? lastTotals
                : new Queries(keys.visible(), policy, restores).answer(query);
    }

    public StoreReader reader() {
        return new StoreReader(
                keys, this::viewBytes, restores.isWrittenTo(), restores.importedAt());
    }

    @Override
    public void discard(Runnable then) {
        lastTotals = query(new io.raftd.kv.command.Query.Totals());
        applying = null;
        sessions = new Sessions();
        restores.expire(Long.MAX_VALUE);
        keys.discard(then);
    }

    @Override
    public long heapBytes() {
        return keys.table().bytes()
                + keys.leases().bytes()
                + sessions.bytes()
                + keys.accounts().heapBytes();
    }

    @Override
    public long reservedBytes() {
        StagedRestore staging = restores.staging();
        return heapBytes() + (staging == null ? 0 : staging.begin().bytes());
    }

    @Override
    public long storedBytes() {
        long changes = keys.retention().hasLedger() ? keys.history().bytes() : 0;
        return reservedBytes()
                - keys.table().bytes()
                + StateCodec.itemBytes(keys.table())
                + changes;
    }

    @Override
    public long sessionBytes() {
        return sessions.bytes();
    }

    @Override
    public boolean usesSession(byte[] command) {
        return CommandCodec.decode(command, 0, command.length).hasSession();
    }

    @Override
    public long overhead(byte[] command) {
        return CommandCodec.isMvcc(command)
                ? StateGrowth.overhead(
                        CommandCodec.decode(command, 0, command.length).command())
                : 0;
    }

    @Override
    public long growth(byte[] command) {
        Proposal proposal = CommandCodec.decode(command, 0, command.length);
        return proposal.hasSession() && sessions.has(proposal.stamp())
                ? 0
                : new StateGrowth(keys).of(proposal.command());
    }

    /**
     * Returns a frozen view of the store. The view can be serialized any number of times, in the
     * {@link StateCodec} format.
     */
    @Override
    public View view() {
        return snapshot();
    }

    @Override
    public View viewOfMemory() {
        return snapshot(false);
    }

    StoreSnapshot snapshot() {
        return snapshot(true);
    }

    private StoreSnapshot snapshot(boolean withFiles) {
        if (applying != null) {
            throw new IllegalStateException("entry " + keys.index() + " is only partly applied");
        }
        StoreSnapshot snapshot = new StoreSnapshot(this, withFiles, snapshots::remove);
        snapshots.add(snapshot);
        return snapshot;
    }

    @Override
    public Optional<Supplier<StateMachine>> check(InputStream in, boolean keep) throws IOException {
        StateLoader loader = StateLoader.tentative(space, heap, keep);
        StateSummary summary = loader.read(in);
        return loader.hasAll()
                ? Optional.of(() -> loader.store(summary).keeping(policy))
                : Optional.empty();
    }

    @Override
    public @Nullable String whyUnfitForReplica(InputStream in) throws IOException {
        return StateReader.open(in).whyUnfitForReplica();
    }

    @Override
    public StateMachine read(InputStream in) throws IOException {
        return new StateLoader(space, heap, StateLoader.Depth.ALL).load(in).keeping(policy);
    }

    @Override
    public long digest() {
        return keys.digest()
                + restores.digest()
                + sessions.digest()
                + hash(keys.revision(), clusterTimeMs());
    }

    /** Returns the contribution of the revision and the cluster time to the digest. */
    static long hash(long revision, long clusterTimeMs) {
        return new StateHash(STORE_TAG).add(revision).add(clusterTimeMs).end();
    }
}
