package io.raftctl.dashboard.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.wire.Activity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the samples that the dashboard derives from a node's last hour. */
class NodePastTest {
    /** Returns the writes of three seconds, in each of which ten entries were committed. */
    private static List<Double> writes(List<Long> revisions) {
        Activity.Series.Builder series = Activity.Series.newBuilder().addAllRevision(revisions);
        for (int second = 0; second < 4; second++) {
            series.addUptimeMs(1000L * second)
                    .addCommitIndex(10L * second)
                    .addRequests(0)
                    .addWriteP99Us(0)
                    .addFsyncP99Us(0)
                    .addLocks(0)
                    .addLockWaiters(0);
        }
        return NodePast.samples(Map.of("n1", new NodePast(0, series.build())), 4000).stream()
                .map(PerformanceSample::writesPerSecond)
                .toList();
    }

    @Test
    void writesAreTheEntriesThatRaiseTheRevision() {
        assertThat(writes(List.of(5L, 5L, 9L, 5_000_000L))).containsExactly(0.0, 4.0, 10.0);
    }

    @Test
    void allEntriesCountIfTheNodeKeepsNoRevisions() {
        assertThat(writes(List.of())).containsExactly(10.0, 10.0, 10.0);
    }
}
