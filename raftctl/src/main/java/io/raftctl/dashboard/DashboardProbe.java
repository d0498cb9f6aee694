package io.raftctl.dashboard;

import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.events.JournalTail;
import io.raftctl.log.LogTail;
import io.raftctl.log.LogTailReader;
import io.raftd.client.Outcome;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Sighting;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Looks at a cluster, for one thread: at the status of every node, and, of those that have
 * answered, at their journals and logs; one connection a node serves for all of it. Nodes that do
 * not answer are values.
 */
final class DashboardProbe implements Closeable {
    /** So long a node is waited for. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final ClusterProbe lookout;
    private final JournalTail news;
    private final LogTailReader tails;

    DashboardProbe(Globals globals) {
        lookout = new ClusterProbe(globals, PATIENCE);
        news = new JournalTail(lookout.client(), PATIENCE);
        tails = new LogTailReader(lookout, PATIENCE);
    }

    /** One look; fails when interrupted. */
    Poll look() {
        return look(PATIENCE);
    }

    /** One look, for which nodes may take so long to say how they are; fails when interrupted. */
    Poll look(Duration patience) {
        List<Sighting> sightings = lookout.sight(patience);
        long timeMs = System.currentTimeMillis();
        ClusterView view = ClusterView.of(sightings, ClusterProbe.MAX_LAG);
        List<String> answering = view.nodes().stream()
                .filter(NodeView::isReachable)
                .map(NodeView::address)
                .toList();
        Long readUs = null;
        String readError = null;
        if (view.leaderNode() != null) {
            long begin = System.nanoTime();
            Outcome outcome = lookout.read(PATIENCE);
            readUs = outcome.ok() ? TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begin) : null;
            readError = outcome.ok() ? null : outcome.message();
        }
        var events = news.next(answering);
        Map<String, LogTail> logs = tails.read(view);
        return Poll.of(timeMs, sightings, events, logs, readUs, readError);
    }

    @Override
    public void close() {
        lookout.close();
    }
}
