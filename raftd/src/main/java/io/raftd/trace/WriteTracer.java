package io.raftd.trace;

import io.raftd.node.Node.TurnObserver;
import io.raftd.node.port.Input;
import io.raftd.node.port.Storage;
import io.raftd.protocol.wire.WriteTrace;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Times the steps of every batch of writes, on leaders and on followers, and reports slow writes.
 * Use this class only on the event loop.
 */
public final class WriteTracer implements TurnObserver, AcknowledgementTimer {
    private static final long NEVER = Long.MIN_VALUE;

    private final ReplicaId self;
    private final LongSupplier clock;
    private final SlowWrites slowWrites;
    private final LocalTimes local = new LocalTimes();
    private final Map<ReplicaId, PeerTimes> peers = new HashMap<>();

    /** Null unless this node leads. */
    private @Nullable TraceAssembler assembler;

    /**
     * The arrival time of the first write that the event loop's next turn will process. The write
     * may come from a client or from the leader.
     */
    private long arrivedAt = NEVER;

    private LongConsumer commitTimes = _ -> {};
    private long readyAt;
    private long leaderTerm;
    private long reportedMatch;

    /**
     * Creates a tracer.
     *
     * @param nanoTime a monotonic clock that any thread may read
     * @param limit the duration above which a write counts as slow
     * @param journal receives the fields and the term of each event about slow writes
     */
    public WriteTracer(
            ReplicaId self,
            LongSupplier nanoTime,
            Duration limit,
            ObjLongConsumer<Map<String, ?>> journal) {
        this.self = self;
        this.clock = () -> nanoTime.getAsLong() / 1000;
        this.slowWrites = new SlowWrites(limit.toNanos() / 1000, journal);
    }

    /**
     * Sets a listener for commit latencies. While this node leads, the listener receives each
     * batch's time from proposal to commit, in ns.
     */
    public void onCommit(LongConsumer listener) {
        commitTimes = listener;
    }

    /** Wraps the node's storage, so that its fsyncs are timed. */
    public Storage timed(Storage storage) {
        return new TimedStorage(storage, clock, local);
    }

    @Override
    public void queued(Input input) {
        if (arrivedAt == NEVER && isWrite(input)) {
            arrivedAt = clock.getAsLong();
        }
    }

    private static boolean isWrite(Input input) {
        return input instanceof Input.Propose
                || input instanceof Input.Received received
                        && received.message() instanceof Message.AppendEntries append
                        && !append.entries().isEmpty();
    }

    @Override
    public void beforeReady(Ready ready, long term, Configuration configuration) {
        local.collectFsync();
        if (term != leaderTerm) {
            leaderTerm = term;
            assembler = null;
            local.clear();
            peers.clear();
        }
        // Reread the configuration after any Raft event, because every configuration change causes
        // an event.
        if (term != 0 && (assembler == null || !ready.events().isEmpty())) {
            lead(configuration);
        }
        List<Entry> appended = ready.write() == null ? List.of() : ready.write().entries();
        if (!appended.isEmpty() || !ready.committed().isEmpty()) {
            readyAt = clock.getAsLong();
        }
        if (!appended.isEmpty() && arrivedAt != NEVER) {
            local.appended(first(appended), last(appended), arrivedAt, readyAt);
        }
        arrivedAt = NEVER;
    }

    private void lead(Configuration configuration) {
        peers.keySet().removeIf(replica -> configuration.member(replica) == null);
        for (Member member : configuration.members()) {
            if (!member.replica().equals(self)) {
                peers.computeIfAbsent(member.replica(), _ -> new PeerTimes());
            }
        }
        assembler = new TraceAssembler(self, configuration, local, peers);
    }

    @Override
    public void afterReady(Ready ready) {
        for (int i = 0; i < ready.messages().size(); i++) {
            if (ready.messages().get(i) instanceof Message.AppendEntries append
                    && !append.entries().isEmpty()) {
                sent(append.to(), append.entries());
            }
        }
        if (!ready.committed().isEmpty()) {
            applied(first(ready.committed()), last(ready.committed()));
        }
    }

    private void sent(ReplicaId to, List<Entry> entries) {
        PeerTimes peer = peers.get(to);
        if (peer != null) {
            peer.sent(first(entries), last(entries), local.appliedIndex(), clock.getAsLong());
        }
    }

    private void applied(long first, long last) {
        long now = clock.getAsLong();
        local.applied(first, last, readyAt, now);
        if (leaderTerm == 0) {
            return;
        }
        local.reportAges(first, last, readyAt, commitTimes);
        long slow = local.countArrivedBefore(first, last, now - slowWrites.limitUs());
        WriteTrace slowest = slow == 0 ? null : trace(local.oldestWrite(first, last));
        if (slowest != null) {
            slowWrites.add(slowest, slow, now);
        }
    }

    @Override
    public @Nullable FollowerTimes sending(Message.AppendReply reply) {
        if (reply.match() == reportedMatch) {
            return null;
        }
        reportedMatch = reply.match();
        return local.report(reply.match(), clock.getAsLong());
    }

    @Override
    public void received(Message.AppendReply reply, @Nullable FollowerTimes times) {
        PeerTimes peer = peers.get(reply.from());
        if (peer != null && reply.term() == leaderTerm) {
            peer.acknowledged(reply.match(), times, local.appliedIndex(), clock.getAsLong());
        }
    }

    /**
     * Returns the trace of a recent write of this leader, or null. The index 0 selects the latest
     * write.
     */
    public @Nullable WriteTrace trace(long index) {
        return assembler == null
                ? null
                : assembler.assemble(leaderTerm, index == 0 ? local.latestWrite() : index);
    }

    /** Writes the slow-write events that are due to the journal. Call this about once a second. */
    public void tick() {
        slowWrites.tick(clock.getAsLong());
    }

    /** Writes events for the slow writes that have been counted but are not in the journal yet. */
    public void flush() {
        slowWrites.flush(clock.getAsLong());
    }

    private static long first(List<Entry> entries) {
        return entries.getFirst().index();
    }

    private static long last(List<Entry> entries) {
        return entries.getLast().index();
    }
}
