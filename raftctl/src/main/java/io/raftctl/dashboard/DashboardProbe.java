package io.raftctl.dashboard;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Machine;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.timeline.EventOrder;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.log.RecentEntries;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.SnapshotInfo;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Polls a cluster for the dashboard. Each node is asked by itself, and a poll has what has come in
 * time. The rest is part of a later poll, so a silent node delays nothing.
 *
 * <p>An unreachable node is reported in the result and causes no exception. One thread may use it.
 */
final class DashboardProbe implements Closeable {
    /** How long to wait for a node's answer, unless {@code --timeout} is given. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final Duration MAX_PATIENCE = Duration.ofMillis(500);

    private final Duration timeout;
    private final ClusterProbe probe;
    private final StatusBoard board = new StatusBoard();
    private final Map<String, NodeFeed> feeds = new TreeMap<>();
    private final Machine machine;
    private final ExecutorService threads;
    private @Nullable UUID shownCluster;
    private @Nullable String logDenial;
    private boolean polled;

    DashboardProbe(Globals globals) {
        this(globals, Executors.newVirtualThreadPerTaskExecutor());
    }

    DashboardProbe(Globals globals, ExecutorService threads) {
        this.threads = threads;
        machine = globals.machine();
        timeout = globals.timeout(TIMEOUT);
        probe = ClusterProbe.steering(globals, timeout);
    }

    /** Polls within the time between two refreshes. Only the first poll waits for every node. */
    Poll next(Duration refresh) {
        Duration half = refresh.dividedBy(2);
        return polled
                ? poll(timeout, half.compareTo(MAX_PATIENCE) < 0 ? half : MAX_PATIENCE)
                : whole(timeout);
    }

    /** Polls and waits for every node, for its status at most {@code statusTimeout}. */
    Poll whole(Duration statusTimeout) {
        return poll(statusTimeout, statusTimeout.plus(timeout.multipliedBy(2)));
    }

    Poll whole() {
        return whole(timeout);
    }

    private Poll poll(Duration statusTimeout, Duration patience) {
        polled = true;
        long deadline = System.nanoTime() + patience.toNanos();
        long round = board.begin();
        threads.execute(() -> {
            try {
                board.ended(
                        round,
                        probe.statuses(statusTimeout, answer -> board.answered(round, answer)));
            } catch (RuntimeException e) {
                board.failed(e);
            }
        });
        try {
            return complete(board.read(deadline), deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
        }
    }

    private Poll complete(StatusBoard.Reading reading, long deadline) throws InterruptedException {
        long timeMs = machine.currentTimeMillis();
        List<ProbeResult> probeResults = reading.probeResults();
        UUID clusterId = probe.client().cluster();
        ClusterView view = ClusterView.of(clusterId, probeResults, ClusterView.LAG_BY_TIME);
        if (view.clusterId() != null && !view.clusterId().equals(shownCluster)) {
            // The screen starts afresh with another cluster, and so needs the journals again.
            if (shownCluster != null) {
                feeds.clear();
            }
            shownCluster = view.clusterId();
        }
        for (NodeView node : view.nodes()) {
            if (node.isReachable()) {
                feeds.computeIfAbsent(NodeState.key(node), _ -> new NodeFeed(probe, timeout))
                        .begin(threads, node, node.equals(view.leaderNode()));
            }
        }
        String leader = view.leaderNode() == null ? null : NodeState.key(view.leaderNode());
        NodeFeed.Service service = NodeFeed.Service.UNTRIED;
        List<NodeEvent> events = new ArrayList<>();
        Map<String, RecentEntries> logs = new HashMap<>();
        Map<String, Activity> activity = new HashMap<>();
        Map<String, SnapshotInfo> snapshots = new HashMap<>();
        for (Map.Entry<String, NodeFeed> feed : feeds.entrySet()) {
            boolean leads = feed.getKey().equals(leader);
            NodeFeed.Service own = feed.getValue().service(deadline, leads);
            service = leads ? own : service;
            NodeFeed.News news = feed.getValue().news(deadline);
            SnapshotInfo snapshot = feed.getValue().snapshot();
            if (snapshot != null) {
                snapshots.put(feed.getKey(), snapshot);
            }
            if (news != null) {
                events.addAll(news.events());
                news.log().forEach(logs::putIfAbsent);
                logDenial = logs.isEmpty() ? news.logDenial() : null;
                if (news.activity() != null) {
                    activity.put(feed.getKey(), news.activity());
                }
            }
        }
        Map<String, List<String>> flaws = new HashMap<>();
        for (NodeView node : view.nodes()) {
            NodeFeed feed = feeds.get(NodeState.key(node));
            if (node.isReachable() && feed != null && !feed.flaws().isEmpty()) {
                flaws.put(node.name(), feed.flaws());
            }
        }
        return Poll.of(
                        clusterId,
                        timeMs,
                        probeResults,
                        EventOrder.ordered(events),
                        logs,
                        service.readUs(),
                        service.read())
                .withFlaws(flaws)
                .withSnapshots(snapshots)
                .withLogDenial(logDenial)
                .with(service.locks())
                .with(activity, reading.lateMs());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        probe.close();
    }
}
