package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.client.ClusterClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Uses strace to verify that a majority of nodes fsync each write before the leader replies. */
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
                String leader = cluster.leader();
                recorded(cluster, 0, () -> putAll(cluster));
                assertThat(cluster.leader()).isEqualTo(leader);
                check(cluster, leader);
                cluster.stopAll(cluster.awaitEqual(BOUND));
            }
        });
    }

    private static String text(int put) {
        return String.format("fsync-me-%04d", put);
    }

    private static void putAll(RelayedCluster cluster) {
        try (ClusterClient client = cluster.client(BOUND)) {
            for (int i = 0; i < PUTS; i++) {
                assertThat(client.put(RelayedCluster.PROBE, ByteString.copyFromUtf8(text(i)))
                                .ok())
                        .isTrue();
            }
        }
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

    private static void check(RelayedCluster cluster, String leader) throws IOException {
        Map<String, CallTrace> traces = new HashMap<>();
        for (String node : cluster.nodes()) {
            traces.put(node, CallTrace.read(file(cluster, node)));
        }
        for (int i = 0; i < PUTS; i++) {
            String text = text(i);
            OptionalDouble answered = Objects.requireNonNull(traces.get(leader)).answered(text);
            assertThat(answered).as("%s is answered by %s", text, leader).isPresent();
            long fsynced = traces.values().stream()
                    .map(trace -> trace.fsynced(text))
                    .filter(at -> at.isPresent() && at.getAsDouble() <= answered.getAsDouble())
                    .count();
            assertThat(fsynced)
                    .as("number of nodes that had fsynced %s before the leader answered", text)
                    .isBetween(2L, 3L);
        }
    }
}
