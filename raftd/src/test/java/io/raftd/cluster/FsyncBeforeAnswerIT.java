package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Uses strace to verify that a majority of nodes fsync each write before any node acknowledges it.
 * The leader may change at any time, because tracing can stall a node past the election timeout.
 */
class FsyncBeforeAnswerIT {
    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final int PUTS = 100;

    @BeforeAll
    static void needs() {
        TestHost.needsStrace();
    }

    /** The puts are sequential, so each put needs its own fsync. */
    @Test
    void majorityFsyncsEachPutBeforeItIsAcknowledged() throws IOException {
        SeededRun.of("fsync-before-answer", run -> {
            try (RelayedCluster cluster = new RelayedCluster(run.directory(), 3)) {
                cluster.launchAll();
                cluster.awaitReady();
                cluster.awaitWritable(BOUND);
                List<Long> revisions = new ArrayList<>();
                recorded(cluster, 0, () -> revisions.addAll(putAll(cluster)));
                check(cluster, revisions);
                cluster.stopAll(cluster.awaitEqual(BOUND));
            }
        });
    }

    private static String text(int put) {
        return String.format("fsync-me-%04d", put);
    }

    /** Returns the revision of each put. Halfway, another client moves the leadership. */
    private static List<Long> putAll(RelayedCluster cluster) {
        List<Long> revisions = new ArrayList<>();
        try (ClusterClient client = cluster.client(BOUND);
                ClusterClient operator = cluster.client(BOUND)) {
            for (int i = 0; i < PUTS; i++) {
                if (i == PUTS / 2) {
                    await().atMost(BOUND).until(() -> operator.transfer("").ok());
                }
                Outcome outcome =
                        client.put(RelayedCluster.PROBE, ByteString.copyFromUtf8(text(i)));
                assertThat(outcome.ok()).as("%s: %s", text(i), outcome).isTrue();
                revisions.add(outcome.response().getWritten().getRevision());
            }
        }
        return revisions;
    }

    private static Path file(RelayedCluster cluster, String node) {
        return cluster.directory().resolve(node + ".calls");
    }

    /** Runs the action while tracing every node whose list index is at least {@code from}. */
    private static void recorded(RelayedCluster cluster, int from, Strace.TracedAction action)
            throws Exception {
        if (from == cluster.nodes().size()) {
            action.run();
            return;
        }
        String node = cluster.nodes().get(from);
        Strace.recorded(
                cluster.get(node).process(),
                file(cluster, node),
                CallTrace.CALLS,
                () -> recorded(cluster, from + 1, action));
    }

    private static void check(RelayedCluster cluster, List<Long> revisions) throws IOException {
        List<CallTrace> traces = new ArrayList<>();
        Map<Long, Double> acknowledged = new HashMap<>();
        for (String node : cluster.nodes()) {
            CallTrace trace = CallTrace.read(file(cluster, node));
            traces.add(trace);
            trace.acknowledged()
                    .forEach((revision, at) -> acknowledged.merge(revision, at, Math::min));
        }
        assertThat(revisions).hasSize(PUTS).doesNotHaveDuplicates();
        assertThat(acknowledged.keySet()).containsAll(revisions);
        for (int i = 0; i < PUTS; i++) {
            String text = text(i);
            double answered = Objects.requireNonNull(acknowledged.get(revisions.get(i)));
            List<Double> delays = traces.stream()
                    .flatMap(trace -> trace.fsynced(text).stream().boxed())
                    .map(fsynced -> fsynced - answered)
                    .toList();
            assertThat(delays.stream().filter(delay -> delay <= 0).count())
                    .as(
                            "timely fsyncs of %s, which ended %s s after its acknowledgement",
                            text, delays)
                    .isBetween(2L, 3L);
        }
    }
}
