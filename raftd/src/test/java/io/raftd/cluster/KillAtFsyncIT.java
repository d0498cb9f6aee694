package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Kills real nodes at their k-th fsync or rename. The values of k are chosen so that nodes die
 * during bootstrap, during recovery and under load. Each node must restart without manual repair,
 * and no acknowledged write may be lost.
 */
class KillAtFsyncIT {
    private static final Duration SERVED_WITHIN = Duration.ofSeconds(30);
    private static final long STEP_MS = 50;
    private static final int KILLED = 128 + 9;

    /** Where to kill a new node. The points cover almost every fsync and rename of a bootstrap. */
    private static final List<Point> BOOTSTRAP_POINTS = points(8, 2, 2);

    /** Where to kill a restarted node. The points cover recovery and normal operation. */
    private static final List<Point> RESTART_POINTS = points(12, 30, 3);

    /**
     * A point at which to kill a node: just before a thread's k-th use of the given system calls.
     */
    private record Point(String calls, int k) {
        List<String> wrapper() {
            return Strace.from(calls, "signal=KILL:when=" + k);
        }
    }

    private static List<Point> points(int fsyncs, int fdatasyncs, int renames) {
        List<Point> points = new ArrayList<>();
        for (int k = 1; k <= fsyncs; k++) {
            points.add(new Point("fsync", k));
        }
        for (int k = 1; k <= fdatasyncs; k++) {
            points.add(new Point("fdatasync", k));
        }
        for (int k = 1; k <= renames; k++) {
            points.add(new Point("/^rename", k));
        }
        return points;
    }

    @BeforeAll
    static void needs() {
        TestHost.needsStrace();
    }

    @Case("S39/process")
    @Test
    void survivesKillAtSampledFsyncs() throws IOException {
        SeededRun.of(
                "kill-at-fsync",
                run -> kill(run, new Random(run.seed()).nextInt(BOOTSTRAP_POINTS.size()), 2));
    }

    @Case("S39/process")
    @Test
    @Tag("gate")
    @Timeout(1800)
    void survivesKillAtEveryFsync() throws IOException {
        killInClusters(3);
    }

    @Test
    @Tag("soak")
    @Timeout(1800)
    void survivesKillAtEveryFsyncOfEveryNode() throws IOException {
        killInClusters(1);
    }

    /** A cluster tries three shards, one on each node, so a stride of 3 tries each point once. */
    private static void killInClusters(int stride) throws IOException {
        for (int shard = 0; shard < BOOTSTRAP_POINTS.size(); shard += stride) {
            int selected = shard;
            SeededRun.of(
                    "kill-at-fsync-" + shard, run -> kill(run, selected, RESTART_POINTS.size()));
        }
    }

    /**
     * Gives each node a {@link #shard} of points, and kills and restarts the node at each point.
     */
    private static void kill(SeededRun run, int shard, int most) throws Exception {
        try (RelayedCluster cluster = new RelayedCluster(run.directory(), 3)) {
            Map<String, Deque<Point>> pendingKills = new HashMap<>();
            for (String node : cluster.nodes()) {
                Deque<Point> own = shard(shard + pendingKills.size(), most);
                cluster.get(node).launch(own.remove().wrapper());
                pendingKills.put(node, own);
            }
            try (ConcurrentClients load =
                    new ConcurrentClients(cluster::client, cluster.directory(), 4, run.seed())) {
                while (!pendingKills.isEmpty()) {
                    load.runFor(STEP_MS);
                    for (String node : cluster.nodes()) {
                        if (!cluster.get(node).isAlive()) {
                            restart(cluster, node, pendingKills);
                        }
                    }
                }
                cluster.awaitReady();
                cluster.awaitWritable(SERVED_WITHIN);
                load.awaitMore(100);
                load.finish();
            }
            cluster.stopAll(cluster.awaitEqual(SERVED_WITHIN));
        }
    }

    /**
     * Returns a numbered subset of the points, with one bootstrap point and up to {@code most}
     * restart points. If {@code most} is large enough, the subsets together cover every point.
     */
    private static Deque<Point> shard(int number, int most) {
        Deque<Point> selected = new ArrayDeque<>();
        selected.add(BOOTSTRAP_POINTS.get(number % BOOTSTRAP_POINTS.size()));
        for (int i = number % BOOTSTRAP_POINTS.size();
                selected.size() <= most && i < RESTART_POINTS.size();
                i += BOOTSTRAP_POINTS.size()) {
            selected.add(RESTART_POINTS.get(i));
        }
        return selected;
    }

    private static void restart(
            RelayedCluster cluster, String node, Map<String, Deque<Point>> pendingKills) {
        cluster.get(node).awaitEnd(KILLED);
        StoppedReplicas.checkIntact(cluster.get(node).data());
        Deque<Point> left = pendingKills.get(node);
        assertThat(left).as("%s died although no kill was pending", node).isNotNull();
        if (left.isEmpty()) {
            pendingKills.remove(node);
            cluster.get(node).launch();
        } else {
            cluster.get(node).launch(left.remove().wrapper());
        }
    }
}
