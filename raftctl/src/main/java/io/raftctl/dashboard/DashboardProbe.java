package io.raftctl.dashboard;

import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.events.JournalTail;
import io.raftctl.lock.LockSurvey;
import io.raftctl.log.LogTail;
import io.raftctl.log.LogTailReader;
import io.raftd.client.Outcome;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Sighting;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Polls a cluster for the dashboard. A poll asks every node for its status and measures the latency
 * of a linearizable read. It then fetches new events and new log entries from the nodes that
 * answered.
 *
 * <p>An unreachable node is reported in the result and causes no exception. The probe uses one
 * connection per node and is not thread-safe.
 */
final class DashboardProbe implements Closeable {
    /** How long to wait for a node's answer, unless {@code --timeout} is given. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * If collecting the statuses takes longer than this, the nodes' clock readings are too old to
     * compare with this machine's clock. The poll then omits the clock offsets.
     */
    private static final long MAX_MS_FOR_CLOCKS = 500;

    private final Duration timeout;
    private final ClusterProbe probe;
    private final JournalTail journals;
    private final LogTailReader tails;

    DashboardProbe(Globals globals) {
        timeout = globals.timeout(TIMEOUT);
        probe = new ClusterProbe(globals, timeout);
        journals = new JournalTail(probe.client(), timeout);
        tails = new LogTailReader(probe, timeout);
    }

    /** Polls once. Fails if the thread is interrupted. */
    Poll poll() {
        return poll(timeout);
    }

    /** Polls once, with a custom timeout for the status requests. */
    Poll poll(Duration statusTimeout) {
        long startMs = System.currentTimeMillis();
        List<Sighting> sightings = new ArrayList<>(probe.statuses(statusTimeout));
        long timeMs = System.currentTimeMillis();
        if (timeMs - startMs > MAX_MS_FOR_CLOCKS) {
            sightings.replaceAll(Sighting::withoutClockOffset);
        }
        UUID clusterId = probe.client().cluster();
        ClusterView view = ClusterView.of(clusterId, sightings, ClusterProbe.MAX_LAG);
        List<String> answering = view.nodes().stream()
                .filter(NodeView::isReachable)
                .map(NodeView::address)
                .toList();
        Long readUs = null;
        String readError = null;
        if (view.leaderNode() != null) {
            long begin = System.nanoTime();
            Outcome outcome = probe.read(timeout);
            readUs = outcome.ok() ? TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begin) : null;
            readError = outcome.ok() ? null : outcome.message();
        }
        var events = journals.next(answering);
        Map<String, LogTail> logs = tails.read(view);
        return Poll.of(clusterId, timeMs, sightings, events, logs, readUs, readError)
                .withLogDenial(tails.denial())
                .with(locks(view.leaderNode(), readUs != null));
    }

    private LockSurvey locks(@Nullable NodeView leader, boolean servesReads) {
        if (!servesReads || leader == null || leader.status() == null) {
            return LockSurvey.failed("the cluster serves no reads");
        }
        return leader.status().getCoordination().getLocks() == 0
                ? LockSurvey.NONE
                : LockSurvey.take(probe.client(), timeout);
    }

    @Override
    public void close() {
        probe.close();
    }
}
