package io.raftd.kv;

import io.raftd.kv.command.Change;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Nothing;
import io.raftd.kv.command.CoordinationCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.Query.Changes;
import io.raftd.kv.command.Query.Get;
import io.raftd.kv.command.Query.Leases;
import io.raftd.kv.command.Query.ReadOnly;
import io.raftd.kv.command.Query.Scan;
import io.raftd.kv.command.Query.Totals;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state machine: an ordered map from keys to versioned values. Its state also
 * includes the client sessions that deduplicate writes, and any restore in progress.
 */
public final class KeyValueStore implements StateMachine {
    /** The hash seed of the store's counters: "store" in ASCII. */
    private static final long STORE_TAG = 0x73746f7265L;

    /** How many revisions a new cluster skips by default. See {@link #forNewCluster()}. */
    public static final long SKIPPED_REVISIONS = 1_000_000_000;

    private final Items items;
    private final Sessions sessions;
    private long appliedIndex;
    private long clusterTimeMs;

    /** Creates an empty store. */
    public KeyValueStore() {
        items = new Items();
        sessions = new Sessions();
    }

    /** Creates a store that has applied the log up to {@code appliedIndex}. */
    KeyValueStore(Items items, Sessions sessions, long appliedIndex, long clusterTimeMs) {
        this.items = items;
        this.sessions = sessions;
        this.appliedIndex = appliedIndex;
        this.clusterTimeMs = clusterTimeMs;
    }

    /**
     * Returns an independent copy, whose cost does not depend on the number of keys. The copy may
     * be handed to another thread.
     */
    public KeyValueStore fork() {
        return new KeyValueStore(items.fork(), sessions.fork(), appliedIndex, clusterTimeMs);
    }

    /**
     * Sets a listener and returns this store. The listener is called for each change to a key,
     * while the change is being applied. The listener must not use the store. A store that
     * {@link #read} returns has the same listener.
     */
    public KeyValueStore listen(Consumer<Change> listener) {
        items.listen(listener);
        return this;
    }

    /**
     * Returns a copy of this store to serve as the initial state of a new cluster. The copy has no
     * history of changes, and each of its leases restarts with its full time to live.
     *
     * <p>The old cluster may have accepted more writes after it reached this state. Its clients may
     * still use the revisions of those writes as fencing tokens or watch positions. The copy's
     * revision therefore jumps ahead, so that the new cluster does not reuse those revisions.
     */
    public KeyValueStore forNewCluster() {
        return forNewCluster(SKIPPED_REVISIONS);
    }

    KeyValueStore forNewCluster(long skippedRevisions) {
        KeyValueStore copy = fork();
        copy.items.restart(skippedRevisions);
        return copy;
    }

    Items items() {
        return items;
    }

    Sessions sessions() {
        return sessions;
    }

    /** Returns the index of the last applied entry, or 0 if there is none. */
    long appliedIndex() {
        return appliedIndex;
    }

    /** Returns the cluster time (the leader's timestamp) of the last applied entry. */
    long clusterTimeMs() {
        return clusterTimeMs;
    }

    /**
     * Applies the next log entry.
     *
     * @throws IllegalStateException if the entry is out of order or its command is malformed. The
     *     store must not be used afterwards.
     */
    @Override
    public io.raftd.kv.command.CommandResult apply(Entry entry) {
        if (entry.index() != appliedIndex + 1) {
            throw new IllegalStateException(
                    "index " + entry.index() + " does not follow appliedIndex " + appliedIndex);
        }
        if (entry.clusterTimeMs() < clusterTimeMs) {
            throw new IllegalStateException("entry " + entry
                    + " would move the cluster time back from " + clusterTimeMs + " ms to "
                    + entry.clusterTimeMs() + " ms");
        }
        items.leases().advance(entry.term(), entry.clusterTimeMs() - clusterTimeMs);
        appliedIndex = entry.index();
        clusterTimeMs = entry.clusterTimeMs();
        sessions.sweep(clusterTimeMs);
        items.advance(appliedIndex, clusterTimeMs);
        if (raisesLevel(entry)) {
            items.raiseLevel(entry.term());
        }
        if (entry.type() != EntryType.COMMAND) {
            return new Nothing();
        }
        Proposal proposal = decode(entry);
        CommandResult result = proposal.hasSession()
                ? sessions.once(
                        proposal.stamp(),
                        clusterTimeMs,
                        () -> proposal.command().accept(items))
                : proposal.command().accept(items);
        items.endRevision();
        return result;
    }

    private boolean raisesLevel(Entry entry) {
        return entry.type() == EntryType.CONFIGURATION
                && !items.keepsHistory()
                && ConfigurationCodec.decode(entry.payload()).featureLevel()
                        >= CoordinationCommand.LEVEL;
    }

    /**
     * Returns a maintenance command for the leader to propose, or null if none is needed. One such
     * command sets the size limit of the history to an eighth of {@code maxStateBytes}, but to at
     * most {@link ChangeHistory#MAX_BYTES}. The other command advances the leases' clock and
     * removes the expired leases.
     */
    @Override
    public byte @Nullable [] upkeep(long nowMs, long maxStateBytes) {
        if (!items.keepsHistory()) {
            return null;
        }
        long limit = Math.max(1, Math.min(maxStateBytes / 8, ChangeHistory.MAX_BYTES));
        if (limit != items.history().limit()) {
            return encode(new CoordinationCommand.LimitHistory(limit));
        }
        return nowMs - clusterTimeMs >= items.leases().tickMs()
                ? encode(new CoordinationCommand.Expire())
                : null;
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
     * Answers a query.
     *
     * @throws IllegalArgumentException if the argument is not an {@link io.raftd.kv.command.Query}
     */
    @Override
    public io.raftd.kv.command.QueryResult query(Query query) {
        if (query instanceof Get get) {
            return items.get(get);
        }
        if (query instanceof Scan scan) {
            return items.scan(scan);
        }
        if (query instanceof ReadOnly read) {
            return new TransactionRun(items).run(read.transaction());
        }
        if (query instanceof Changes changes) {
            return new CoordinationQueries(items).changes(changes);
        }
        if (query instanceof Leases leases) {
            return new CoordinationQueries(items)
                    .leases(leases, leases.clusterTimeMs() - clusterTimeMs);
        }
        if (query instanceof Totals) {
            return new CoordinationQueries(items).totals();
        }
        throw new IllegalArgumentException("not a query to this store: " + query);
    }

    @Override
    public long heapBytes() {
        return items.bytes() + items.leases().bytes() + sessions.bytes();
    }

    @Override
    public long sessionBytes() {
        return sessions.bytes();
    }

    @Override
    public long overhead(byte[] command) {
        return CommandCodec.isCoordination(command)
                ? StateGrowth.overhead(
                        CommandCodec.decode(command, 0, command.length).command())
                : 0;
    }

    @Override
    public long growth(byte[] command) {
        Proposal proposal = CommandCodec.decode(command, 0, command.length);
        return proposal.hasSession() && sessions.has(proposal.stamp())
                ? 0
                : proposal.command().accept(new StateGrowth(items));
    }

    /**
     * Returns a frozen view of the store. The view can be serialized any number of times, in the
     * {@link StateCodec} format.
     */
    @Override
    public View view() {
        KeyValueStore frozen = fork();
        return out -> StateCodec.write(frozen, out);
    }

    @Override
    public StateMachine read(InputStream in) throws IOException {
        return StateCodec.read(in).listen(items.listener());
    }

    @Override
    public long digest() {
        return items.digest() + sessions.digest() + hash(items.revision(), clusterTimeMs);
    }

    /** Returns the contribution of the revision and the cluster time to the digest. */
    static long hash(long revision, long clusterTimeMs) {
        return new StateHash(STORE_TAG).add(revision).add(clusterTimeMs).end();
    }
}
