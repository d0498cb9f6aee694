package io.raftd.sim;

import io.raftd.node.NodeStatus;
import io.raftd.raft.model.Snapshot;

/** Waits until a cluster without faults has recovered, and fails if that takes too long. */
record LivenessCheck(Simulator world) {
    private static final String ONE_LEADER = "one leader, whom all follow";

    /** Waits until all members follow one leader, for at most five of the longest timeouts. */
    void settle() {
        world.await(ONE_LEADER, 5 * world.longestTimeout(), this::isSettled);
    }

    private boolean isSettled() {
        SimNode leader = world.leader();
        return leader != null && world.members().allMatch(node -> follows(node, leader));
    }

    /**
     * Checks liveness after the last fault. Nodes get one election timeout to notice a lost quorum,
     * and four more to elect a leader. All members must apply the committed entries within 20
     * timeouts plus {@link #transferTime}.
     */
    void recover() {
        long committed = world.invariants().committedIndex();
        long end = world.events().now() + 20 * world.longestTimeout() + transferTime(committed);
        world.run(world.longestTimeout());
        world.await(ONE_LEADER, 4 * world.longestTimeout(), this::isSettled);
        world.await(
                "the operator is done",
                40 * world.longestTimeout() + transferTime(committed),
                () -> world.operator().isIdle() && world.restores().isIdle());
        world.await(
                "all members have applied the committed entries",
                end - world.events().now(),
                () -> world.members().allMatch(node -> applied(node) >= committed));
    }

    /**
     * Estimates the time to replicate the log up to {@code index} to all members. At worst, each
     * entry needs its own round trip: two messages, two event-loop turns, a read and an fsync.
     */
    private long transferTime(long index) {
        long least = world.members().mapToLong(LivenessCheck::applied).min().orElse(index);
        long half = SimPlan.Network.GOOD.delay() + world.turnDelay() + SimNode.DISK_LATENCY;
        return 2 * half * (index - least + 2 * chunks());
    }

    /** Returns the number of chunks in the largest snapshot. */
    private long chunks() {
        long bytes = 0;
        for (SimNode node : world.nodes()) {
            NodeStatus s = node.status();
            Snapshot snapshot = s == null ? null : s.snapshots().newest();
            bytes = Math.max(bytes, snapshot == null ? 0 : snapshot.bytes());
        }
        return bytes / world.settings().chunkBytes() + 1;
    }

    /** Waits until all members have applied all committed entries. */
    void agree() {
        long bound =
                20 * world.longestTimeout() + transferTime(world.invariants().committedIndex());
        world.await("all members have applied all committed entries", bound, () -> {
            SimNode leader = world.leader();
            return leader != null
                    && world.members()
                            .allMatch(node -> applied(node) == applied(leader)
                                    && applied(node) == world.invariants().committedIndex()
                                    && !node.damage().isWithoutLog());
        });
    }

    private static boolean follows(SimNode node, SimNode leader) {
        NodeStatus theirs = leader.status();
        NodeStatus own = node.status();
        return own != null && theirs != null && theirs.self().equals(own.leader());
    }

    private static long applied(SimNode node) {
        NodeStatus status = node.status();
        return status == null ? 0 : status.log().appliedIndex();
    }
}
