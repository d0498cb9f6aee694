package io.raftd.trace;

import io.raftd.protocol.wire.WriteTrace;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the trace of one write, which shows how long each step took. The trace combines the times
 * that the leader measured with the times that its followers reported.
 */
record TraceAssembler(
        ReplicaId leader,
        Configuration configuration,
        LocalTimes local,
        Map<ReplicaId, PeerTimes> peers) {
    /**
     * Returns the trace of the write at this log index. Returns null if the write is not applied
     * yet, or if its times are not known.
     */
    @Nullable
    WriteTrace assemble(long term, long index) {
        LocalTimes.Span queue = local.queue(index);
        LocalTimes.Span apply = local.apply(index);
        if (queue == null || apply == null) {
            return null;
        }
        long origin = queue.start();
        WriteTrace.Builder trace = WriteTrace.newBuilder()
                .setLeader(leader.node())
                .setTerm(term)
                .setIndex(index)
                .setBatchEntries(queue.last() - queue.first() + 1)
                .setTotalUs(apply.end() - origin);
        new StepSequence(leader.node(), origin, origin)
                .until("queue", queue.end())
                .addTo(trace, true);
        long quorumAt = addReplicas(trace, queue, apply.start());
        new StepSequence(leader.node(), origin, quorumAt)
                .until("commit", apply.start())
                .until("apply", apply.end())
                .addTo(trace, true);
        return trace.build();
    }

    /**
     * Adds the steps in which each member stored the write. The write had to wait for the voter
     * that completed the quorum, so that voter's steps are marked as critical. That voter is the
     * last voter that finished before the commit. Returns the time at which it finished.
     */
    private long addReplicas(WriteTrace.Builder trace, LocalTimes.Span queue, long committedAt) {
        List<ReplicaId> replicas = new ArrayList<>(peers.keySet());
        replicas.sort(Comparator.naturalOrder());
        replicas.add(0, leader);
        List<StepSequence> finished = new ArrayList<>();
        StepSequence critical = null;
        long quorumAt = queue.end();
        for (ReplicaId replica : replicas) {
            StepSequence steps = new StepSequence(replica.node(), queue.start(), queue.end());
            if (!describe(replica, trace.getIndex(), steps)) {
                trace.addPending(replica.node());
                continue;
            }
            finished.add(steps);
            if (configuration.isVoter(replica)
                    && quorumAt <= steps.end()
                    && steps.end() <= committedAt) {
                critical = steps;
                quorumAt = steps.end();
            }
        }
        for (StepSequence steps : finished) {
            steps.addTo(trace, steps == critical);
        }
        return quorumAt;
    }

    private boolean describe(ReplicaId replica, long index, StepSequence steps) {
        PeerTimes peer = peers.get(replica);
        if (peer != null) {
            return peer.describe(index, steps);
        }
        LocalTimes.Span fsync = local.fsync(index);
        if (fsync != null) {
            steps.until("disk_queue", fsync.start()).until("fsync", fsync.end());
        }
        return fsync != null;
    }
}
