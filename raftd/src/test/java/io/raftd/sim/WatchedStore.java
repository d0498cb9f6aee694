package io.raftd.sim;

import static java.util.Objects.requireNonNull;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.StoreProbe;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Renewed;
import io.raftd.kv.command.Query;
import io.raftd.node.Node;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.Worker;
import io.raftd.raft.model.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the real key-value store in the simulator. After applying an entry, the wrapper reports the
 * result and the state's digest. The simulator compares both values across nodes.
 */
final class WatchedStore implements StateMachine {
    /** A turn may overdraw its budget by one small revision. */
    private static final long MAX_CHANGES_PER_TURN = Node.APPLIED_PER_TURN / WorkBudget.KEY + 256;

    private final KeyValueStore store;
    private final Invariants.Watched watched;
    private final CoordinationWorkload coordination;

    /** Whether the node runs the current release. */
    private final boolean migrates;

    /** Whether the store was loaded from a snapshot and has not applied an entry since. */
    private boolean fresh;

    private @Nullable WorkBudget turn;
    private final Map<Foreseen, Renewed> foreseen = new HashMap<>();
    private long changesInTurn;

    private record Foreseen(ByteBuffer command, long timeMs) {}

    WatchedStore(
            KeyValueStore store,
            Invariants.Watched watched,
            CoordinationWorkload coordination,
            boolean migrates) {
        this(store, watched, coordination, migrates, false);
    }

    private WatchedStore(
            KeyValueStore store,
            Invariants.Watched watched,
            CoordinationWorkload coordination,
            boolean migrates,
            boolean fresh) {
        this.migrates = migrates;
        this.store = store;
        this.watched = watched;
        this.coordination = coordination;
        this.fresh = fresh;
    }

    @Override
    public CommandResult apply(Entry entry) {
        return requireNonNull(apply(entry, new WorkBudget(Long.MAX_VALUE)));
    }

    @Override
    public @Nullable CommandResult apply(Entry entry, WorkBudget budget) {
        if (coordination.isStalled(entry)) {
            budget.spend(1);
            budget.suspend();
            return null;
        }
        if (fresh) {
            fresh = false;
            watched.restored(entry.index() - 1, store.digest());
        }
        // Readers see each complete revision, even while its entry still expires further leases.
        coordination.applied(entry);
        LongSupplier changes = StoreProbe.countChanges(store);
        CommandResult result = store.apply(entry, budget);
        checkTurn(budget, changes.getAsLong());
        if (result != null) {
            checkForecast(entry, result);
            watched.applied(entry, result, store.digest());
            coordination.history().check(watched.durableState().self().node(), store.reader());
        }
        return result;
    }

    @Override
    public Forecast forecast() {
        Forecast forecast = store.forecast();
        return (command, timeMs) -> {
            Result result = forecast.next(command, timeMs);
            if (result instanceof Renewed renewed) {
                foreseen.put(new Foreseen(ByteBuffer.wrap(command), timeMs), renewed);
            }
            return result;
        };
    }

    private void checkForecast(Entry entry, CommandResult result) {
        Renewed told = foreseen.isEmpty()
                ? null
                : foreseen.remove(
                        new Foreseen(ByteBuffer.wrap(entry.payload()), entry.clusterTimeMs()));
        Violation.unless(
                told == null || result instanceof Renewed is && is.leases().equals(told.leases()),
                "Lease: %s was answered with %s, but has the result %s",
                entry,
                told,
                result);
    }

    /** Checks that a turn stays short. The node makes one budget for each turn. */
    private void checkTurn(WorkBudget budget, long changes) {
        changesInTurn = budget.equals(turn) ? changesInTurn + changes : changes;
        turn = budget;
        Violation.unless(
                changesInTurn <= MAX_CHANGES_PER_TURN,
                "Bounds: one turn has changed %d keys, may change %d",
                changesInTurn,
                MAX_CHANGES_PER_TURN);
    }

    @Override
    public void discard(Runnable then) {
        store.discard(then);
    }

    @Override
    public void runOn(Worker writes, Worker reads) {
        store.runOn(writes, reads);
    }

    @Override
    public void checkFiles() {
        store.checkFiles();
    }

    @Override
    public Optional<Supplier<StateMachine>> check(InputStream in, boolean keep) throws IOException {
        return store.check(in, keep).map(rest -> () -> {
            coordination.history().loadedOnArrival();
            return watch(rest.get());
        });
    }

    @Override
    public @Nullable String whyUnfitForReplica(InputStream in) throws IOException {
        return store.whyUnfitForReplica(in);
    }

    private StateMachine watch(StateMachine loaded) {
        return new WatchedStore((KeyValueStore) loaded, watched, coordination, migrates, true);
    }

    @Override
    public Answer query(Query query) {
        return store.query(query);
    }

    @Override
    public View view() {
        return store.view();
    }

    @Override
    public StateMachine read(InputStream in) throws IOException {
        return watch(store.read(in));
    }

    @Override
    public void loadedAt(int featureLevel) {
        store.loadedAt(featureLevel);
    }

    @Override
    public long heapBytes() {
        return store.heapBytes();
    }

    @Override
    public long sessionBytes() {
        return store.sessionBytes();
    }

    @Override
    public boolean usesSession(byte[] command) {
        return store.usesSession(command);
    }

    @Override
    public long growth(byte[] command) {
        return store.growth(command);
    }

    @Override
    public long overhead(byte[] command) {
        return store.overhead(command);
    }

    @Override
    public List<byte[]> expiries(long nowMs, long maxKeys) {
        return store.expiries(nowMs, maxKeys);
    }

    @Override
    public boolean hasLeaseOverdueAt(long timeMs) {
        return store.hasLeaseOverdueAt(timeMs);
    }

    @Override
    public boolean needsMigration() {
        return migrates && store.needsMigration();
    }

    @Override
    public List<byte[]> maintenance(long nowMs, long maxStateBytes) {
        return store.maintenance(nowMs, Math.min(maxStateBytes, 8 * coordination.historyBytes()));
    }

    @Override
    public long digest() {
        return store.digest();
    }
}
