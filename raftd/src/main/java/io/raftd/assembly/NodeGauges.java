package io.raftd.assembly;

import io.raftd.metrics.Histogram;
import io.raftd.metrics.Rate;
import io.raftd.node.Checkpoint;
import io.raftd.node.Node;
import io.raftd.node.port.LinkStatus;
import io.raftd.protocol.wire.Incident;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.protocol.wire.WriteTrace;
import io.raftd.raft.model.Event;
import io.raftd.server.admin.Gauges;
import io.raftd.server.events.RecentTrouble;
import io.raftd.storage.DataDirectory;
import io.raftd.trace.WriteTracer;
import io.raftd.transport.PeerNetwork;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts requests and leader changes, and supplies disk and network statistics for status reports.
 * This class is used on the event loop.
 */
final class NodeGauges implements Gauges, Consumer<Event> {
    private final DiskReport disk;
    private final PeerNetwork links;
    private final Histogram fsyncs;
    private final @Nullable Supplier<TlsStatus> tls;
    private final WriteTracer tracer;
    private final RecentTrouble trouble;
    private final NodeHost clock;
    private final long startedAt;
    private final Rate served;
    private final Histogram writes = new Histogram(TimeUnit.SECONDS.toNanos(1));
    private final Supplier<Node> node;
    private long campaignTerm;
    private long attempts;
    private long leaderChanges;
    private int servedInTurn;

    NodeGauges(
            DataDirectory storage,
            NodeResources resources,
            WriteTracer tracer,
            RecentTrouble trouble,
            Supplier<Node> node,
            NodeHost clock) {
        this.trouble = trouble;
        this.clock = clock;
        startedAt = clock.nanoTime();
        this.node = node;
        disk = new DiskReport(storage);
        links = resources.network();
        fsyncs = resources.fsyncs();
        tls = resources.tls();
        this.tracer = tracer;
        served = new Rate(startedAt);
    }

    /** Records how long a batch of writes took from proposal to commit. */
    void markCommitted(long ns) {
        writes.record(clock.nanoTime(), Math.max(0, ns));
    }

    /** Counts a completed read or write. */
    void markServed() {
        servedInTurn++;
    }

    /**
     * Updates the request rate after a turn (one iteration of the event loop). The turn's requests
     * are added all at once, so that the clock is read only once.
     */
    void afterTurn() {
        if (servedInTurn > 0) {
            served.mark(clock.nanoTime(), servedInTurn);
            servedInTurn = 0;
        }
    }

    @Override
    public void accept(Event event) {
        if (event instanceof Event.LeaderChanged e && e.leader() != null) {
            leaderChanges++;
            attempts = 0;
        } else if (event instanceof Event.VotesRequested e) {
            attempts = e.term() == campaignTerm ? attempts : 0;
            attempts = e.preVote() ? attempts + 1 : Math.max(1, attempts);
            campaignTerm = e.term();
        }
    }

    /** Returns how often this node has learned of a leader or become leader itself. */
    long leaderChanges() {
        return leaderChanges;
    }

    @Override
    public long uptimeMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startedAt);
    }

    @Override
    public long wallTimeMs() {
        return clock.wallTimeMs();
    }

    @Override
    public LinkStatus links() {
        return links;
    }

    @Override
    public void describeDisk(Status.Builder status) {
        disk.describe(status);
    }

    @Override
    public void describeDisk(LogStatsResult.Builder stats) {
        disk.describe(stats);
    }

    @Override
    public @Nullable Long fsyncP99Us() {
        return p99Us(fsyncs);
    }

    @Override
    public @Nullable Long writeP99Us() {
        return p99Us(writes);
    }

    @Override
    public Status.Campaign campaign() {
        long leftNs = Math.max(0, node.get().nextRaftTick() - clock.nanoTime());
        return Status.Campaign.newBuilder()
                .setAttempt(attempts)
                .setNextAttemptMs(TimeUnit.NANOSECONDS.toMillis(leftNs))
                .build();
    }

    private @Nullable Long p99Us(Histogram durations) {
        Histogram.Summary last = durations.summary(clock.nanoTime());
        return last.count() == 0 ? null : TimeUnit.NANOSECONDS.toMicros(last.p99());
    }

    @Override
    public long overdueEntries() {
        return node.get().overdueEntries();
    }

    @Override
    public List<Checkpoint> checkpoints() {
        return node.get().checkpoints();
    }

    @Override
    public double opsPerSecond() {
        return served.perSecond(clock.nanoTime());
    }

    @Override
    public List<Incident> incidents() {
        return trouble.before(clock.wallTimeMs());
    }

    @Override
    public List<Joiner> joiners() {
        return links.waitingToJoin();
    }

    @Override
    public @Nullable TlsStatus tls() {
        return tls == null ? null : tls.get();
    }

    @Override
    public @Nullable WriteTrace trace(long index) {
        return tracer.trace(index);
    }
}
