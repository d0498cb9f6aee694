package io.raftd.monitoring;

import io.raftd.metrics.DurationBuckets;
import io.raftd.metrics.RequestMeter;
import io.raftd.node.Checkpoint;
import io.raftd.node.NodeCondition;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Status;

import java.util.UUID;

/**
 * Creates {@link NodeSample} values for tests. They describe a node n1 that is in term 4 and lags
 * by 17 entries.
 */
final class SampledNodes {
    private SampledNodes() {}

    static NodeSample follower(boolean caughtUp) {
        return of(Status.newBuilder().setRole("follower").setLeader("n2"), caughtUp);
    }

    static NodeSample learner() {
        return of(Status.newBuilder().setRole("learner").setLeader("n2"), true);
    }

    static NodeSample leader(Status.Builder status) {
        return of(status.setRole("leader").setLeader("n1"), true);
    }

    private static NodeSample of(Status.Builder status, boolean caughtUp) {
        return new NodeSample(
                status.setNode("n1")
                        .setState("member")
                        .setTerm(4)
                        .setCluster(Uuids.bytes(new UUID(1, 1)))
                        .build(),
                new NodeCondition(17, caughtUp, 0, false, false),
                Checkpoint.NONE,
                new NodeTotals(
                        0, 0, new DurationBuckets(), new DurationBuckets(), RequestMeter.perType()),
                false);
    }
}
