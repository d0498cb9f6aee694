package io.raftd.sim;

import io.raftd.node.NodeStatus;
import io.raftd.node.NodeStatus.PendingWork;
import io.raftd.raft.Backlog;

/** Checks that an idle cluster sends only heartbeats and keeps its term. */
record IdleCheck(Simulator world) {
    /** The interval between the bootstrap greetings of a node without a cluster, in nanoseconds. */
    private static final long GREETING_INTERVAL = 100 * SimPlan.MILLISECOND;

    void run() {
        world.run(world.settings().heartbeat());
        long term = world.invariants().elections().highestTerm();
        long[][] before = world.network().sentByLink();
        int heartbeats = 20;
        world.run(heartbeats * world.settings().heartbeat());
        long[][] after = world.network().sentByLink();
        world.guarded(() -> {
            world.members().forEach(this::checkNothingPending);
            Violation.unless(
                    world.invariants().elections().highestTerm() == term,
                    "the term rose from %d to %d although the leader was healthy",
                    term,
                    world.invariants().elections().highestTerm());
            world.forLinks((from, to) -> Violation.unless(
                    after[from][to] - before[from][to] <= maxIdleMessages(from, to, heartbeats),
                    "an idle cluster sent %d messages in %d heartbeats from %s to %s",
                    after[from][to] - before[from][to],
                    heartbeats,
                    world.nodes().get(from).id(),
                    world.nodes().get(to).id()));
        });
    }

    /**
     * Checks that an idle node has no pending work, except unacknowledged appends to wiped peers.
     */
    private void checkNothingPending(SimNode node) {
        NodeStatus status = node.status();
        if (status == null) {
            return;
        }
        Backlog nothing = new Backlog(0, status.pending().backlog().tailBytes(), 0, 0);
        Violation.unless(
                status.pending().equals(new PendingWork(0, 0, nothing))
                        && status.membership().peers().stream()
                                .allMatch(p -> p.windowBytes() == 0
                                        || world.node(p.replica().node()).isLost()),
                "Bounds: idle node %s has pending work %s and peers %s",
                node.id(),
                status.pending(),
                status.membership().peers());
    }

    /**
     * Returns the most messages that an idle link may carry: one per heartbeat of the fastest
     * clock, plus bootstrap greetings. The sum is doubled to allow for messages still in flight.
     */
    private long maxIdleMessages(int from, int to, int heartbeats) {
        double fastest = 1 + world.plan().clocks().drift();
        boolean greeting =
                world.nodes().get(from).isLost() || world.nodes().get(to).isLost();
        long time = heartbeats * world.settings().heartbeat();
        double greetings = greeting ? 2.0 * time / GREETING_INTERVAL : 0;
        return 2 * (long) (fastest * (heartbeats + greetings)) + 3;
    }
}
