package io.raftd.node;

import io.raftd.node.port.PeerHealth;
import io.raftd.quorum.Fitness;
import io.raftd.raft.PeerView;
import io.raftd.raft.Raft;
import io.raftd.raft.model.ReplicaId;

import java.util.HashMap;
import java.util.Map;

/** Keeps what the members report of their health, and adds what the leader sees of them. */
final class MemberHealth {
    private final Raft raft;
    private final DiskWatch disk;
    private final Map<ReplicaId, PeerHealth> reports = new HashMap<>();
    private long now;
    private long connectingUntil;

    MemberHealth(Raft raft, DiskWatch disk) {
        this.raft = raft;
        this.disk = disk;
        raft.priorities().judgeSuccessorsBy(voter -> view().voters().canLead(voter));
    }

    void advance(long time) {
        now = time;
    }

    /** Gives the members of a new configuration until this time to connect to each other. */
    void connectingUntil(long time) {
        connectingUntil = time;
    }

    /** Returns whether a link between two fit members is missing, but may be about to open. */
    boolean isConnecting() {
        return now - connectingUntil < 0
                && !view().voters()
                        .changingTo(LeaderView.replicas(raft.configuration().members()))
                        .apart()
                        .isEmpty();
    }

    void reported(ReplicaId replica, PeerHealth health) {
        if (reports.put(replica, health) == null) {
            reports.keySet().removeIf(each -> raft.configuration().member(each) == null);
        }
    }

    /** The result has a meaning only while this node leads. */
    LeaderView view() {
        Map<ReplicaId, Fitness> members = new HashMap<>();
        members.put(raft.self(), ofDisk(raft.self(), disk.stalledMs() > 0));
        raft.peers().forEach(peer -> members.put(peer.replica(), fitness(peer)));
        return new LeaderView(
                raft.self(),
                raft.configuration(),
                members,
                (from, to) -> !report(from).unreached().contains(to.disk()));
    }

    /**
     * Returns whether it is too early in the term, or in a peer's membership, to judge every peer.
     */
    boolean isUncertain() {
        return raft.peers().stream()
                .anyMatch(peer -> peer.active() && peer.pace().lag() == null);
    }

    /** A new leader treats all peers as active before they have answered. */
    private Fitness fitness(PeerView peer) {
        if (!peer.active() || !peer.answered()) {
            return Fitness.SILENT;
        }
        Fitness ofDisk = ofDisk(peer.replica(), report(peer.replica()).diskStalled());
        if (ofDisk != Fitness.FIT) {
            return ofDisk;
        }
        if (peer.rebuilding()) {
            return Fitness.REBUILDING;
        }
        if (peer.pace().isStalled()) {
            return Fitness.STALLED;
        }
        return peer.pace().keepsUp() ? Fitness.FIT : Fitness.LAGGING;
    }

    private Fitness ofDisk(ReplicaId replica, boolean stalled) {
        if (stalled) {
            return Fitness.DISK_STALLED;
        }
        return raft.diskSpace().isFull(replica) ? Fitness.DISK_FULL : Fitness.FIT;
    }

    private PeerHealth report(ReplicaId replica) {
        return reports.getOrDefault(replica, PeerHealth.SOUND);
    }
}
