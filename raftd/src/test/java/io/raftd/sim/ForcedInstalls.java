package io.raftd.sim;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.raft.ForcedInstall;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;

/**
 * An operator who forces a node to install a snapshot. It repeats its demand to whichever node
 * leads, and checks the answer against that node's disk.
 */
final class ForcedInstalls {
    private final FaultInstance fault;
    private final SimNode node;
    private final Runnable installed;
    private long barrier;

    private ForcedInstalls(FaultInstance fault, SimNode node, Runnable installed) {
        this.fault = fault;
        this.node = node;
        this.installed = installed;
    }

    /** Forces installs until the fault ends. Some crash the node while it stores the snapshot. */
    static void begin(FaultInstance fault, Runnable installed) {
        SimNode node = fault.victim();
        ForcedInstalls operator = new ForcedInstalls(fault, node, installed);
        fault.repeat(fault.about(2 * fault.world().settings().heartbeat()), operator::demand);
        if (fault.random().withProbability(0.5)) {
            fault.whenDead(node, () -> {
                if (fault.random().withProbability(0.5)) {
                    node.losePower();
                }
            });
            node.files().faults().killAfter(fault.random().below(60));
            fault.undo(() -> {
                node.cancelCrash();
                node.startIfDown();
            });
        }
    }

    private void demand() {
        SimNode leader = fault.world().leader();
        NodeStatus status = node.status();
        if (leader == null || status == null) {
            return;
        }
        ReplicaId replica = status.self();
        leader.offer(new Input.ForceSnapshot(node.id(), replica.disk(), barrier, new Reply<>() {
            @Override
            public void done(ForcedInstall state) {
                answered(replica, state);
            }

            @Override
            public void refused(Refusal refusal) {
                barrier = 0;
            }
        }));
    }

    private void answered(ReplicaId replica, ForcedInstall state) {
        Snapshot snapshot = state.installed();
        barrier = snapshot == null ? state.barrier() : 0;
        if (snapshot != null) {
            Violation.unless(
                    fault.world().invariants().watch(replica).durableState().hasInstalled(snapshot),
                    "Forced install: the leader says that %s has installed %s",
                    replica,
                    snapshot);
            installed.run();
        }
    }
}
