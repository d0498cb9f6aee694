package io.raftctl.dashboard;

import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.NodeActivity;
import io.raftctl.cluster.TrialRead;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.health.events.JournalTail;
import io.raftctl.keys.lock.LockSurvey;
import io.raftctl.log.LogTailReader;
import io.raftctl.log.RecentEntries;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.SnapshotList;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Fetches what the dashboard needs of one node besides its status, in the background. */
final class NodeFeed {
    /** How long it leaves alone what it may not read, so that it hammers no node with refusals. */
    private static final long DENIAL_NS = TimeUnit.MINUTES.toNanos(1);

    private static final Request SNAPSHOT_LIST = Request.newBuilder()
            .setSnapshotList(SnapshotList.getDefaultInstance())
            .build();

    private final ClusterProbe probe;
    private final Duration timeout;
    private final JournalTail journal;
    private final LogTailReader log;
    private final BackgroundFetch<News> news = new BackgroundFetch<>();
    private final BackgroundFetch<Service> service = new BackgroundFetch<>();
    private long logDueAt = System.nanoTime();
    private long locksDueAt = System.nanoTime();
    private LockSurvey locks = LockSurvey.NONE;
    private boolean hasSeries;
    private volatile @Nullable SnapshotInfo snapshot;
    private Service lastService = Service.UNTRIED;

    /** @param log the node's tail by its id, or empty if it cannot be read */
    record News(
            List<NodeEvent> events,
            Map<String, RecentEntries> log,
            @Nullable String logDenial,
            @Nullable Activity activity) {}

    /** Whether a leader serves reads, how fast, and the locks that were read from it. */
    record Service(@Nullable Long readUs, TrialRead read, LockSurvey locks) {
        static final Service UNTRIED = new Service(
                null, TrialRead.NO_PROBLEM, LockSurvey.failed("the cluster is not serving reads"));
    }

    NodeFeed(ClusterProbe probe, Duration timeout) {
        this.probe = probe;
        this.timeout = timeout;
        journal = new JournalTail(probe.client(), timeout);
        log = new LogTailReader(probe, timeout);
    }

    void begin(ExecutorService threads, NodeView node, boolean leads) {
        news.begin(threads, () -> news(node));
        if (leads) {
            service.begin(threads, () -> service(node));
        }
    }

    private News news(NodeView node) {
        Outcome activity =
                probe.client().ask(node.address(), NodeActivity.request(!hasSeries), timeout);
        hasSeries |= activity.ok();
        if (activity.ok()) {
            describeSnapshot(node);
        }
        List<NodeEvent> events = journal.next(List.of(node.address()));
        Map<String, RecentEntries> tail = Map.of();
        if (System.nanoTime() - logDueAt >= 0) {
            tail = log.read(List.of(node));
            logDueAt = System.nanoTime() + (log.denial() == null ? 0 : DENIAL_NS);
        }
        return new News(
                events,
                tail,
                log.denial(),
                activity.ok() ? activity.response().getActivity() : null);
    }

    /** Asks only if the node's status names a snapshot that is not known yet. */
    private void describeSnapshot(NodeView node) {
        long index = node.status() == null ? 0 : node.status().getSnapshotIndex();
        SnapshotInfo known = snapshot;
        if (index != 0 && (known == null || known.getIndex() != index)) {
            Outcome listed = probe.client().ask(node.address(), SNAPSHOT_LIST, timeout);
            listed.response()
                    .getSnapshotsListed()
                    .getSnapshotsList()
                    .forEach(newest -> snapshot = newest);
        }
    }

    /** Returns the last snapshot that the node has described, or null. */
    @Nullable
    SnapshotInfo snapshot() {
        return snapshot;
    }

    private Service service(NodeView leader) {
        long begin = System.nanoTime();
        Outcome outcome = probe.client().ask(leader.address(), TrialRead.REQUEST, timeout);
        long us = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begin);
        TrialRead read = TrialRead.of(outcome);
        if (!outcome.ok()) {
            return new Service(
                    null,
                    read,
                    read.isBusy()
                            ? LockSurvey.failed("the leader is busy")
                            : Service.UNTRIED.locks);
        }
        boolean hasLocks =
                leader.status() != null && leader.status().getCoordination().getLocks() > 0;
        if (hasLocks && System.nanoTime() - locksDueAt >= 0) {
            locks = LockSurvey.take(probe.client(), timeout);
            locksDueAt = System.nanoTime() + (locks.error() == null ? 0 : DENIAL_NS / 6);
        }
        return new Service(us, read, hasLocks ? locks : LockSurvey.NONE);
    }

    @Nullable
    News news(long deadline) throws InterruptedException {
        return news.take(deadline);
    }

    /** Describes the damage that has been found in the node's journal. */
    List<String> flaws() {
        return journal.flaws();
    }

    /** While a read is under way, the last verdict stands, but not its time. */
    Service service(long deadline, boolean leads) throws InterruptedException {
        Service fresh = service.take(leads ? deadline : System.nanoTime());
        lastService = !leads
                ? Service.UNTRIED
                : fresh != null ? fresh : new Service(null, lastService.read, lastService.locks);
        return lastService;
    }
}
