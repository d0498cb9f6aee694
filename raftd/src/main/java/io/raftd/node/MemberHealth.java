package io.raftd.node;

import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.PeerHealth;
import io.raftd.quorum.Fitness;
import io.raftd.raft.PeerView;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Keeps what the members report of their health, and adds what the leader sees of them. */
final class MemberHealth {
    private static final long REVIEW_INTERVAL = 100_000_000;

    private final Raft raft;
    private final long patience;
    private final DiskWatch disk;
    private final Supplier<DiskCapacity> ownCapacity;
    private final Map<ReplicaId, PeerHealth> reports = new HashMap<>();
    private long now;
    private long connectingUntil;

    private long leastHorizon;
    private DiskLimit diskLimit = DiskLimit.NONE;
    private long reviewedAt;

    MemberHealth(Raft raft, DiskWatch disk, Supplier<DiskCapacity> ownCapacity, long patience) {
        this.ownCapacity = ownCapacity;
        this.patience = patience;
        reviewedAt = disk.now();
        this.raft = raft;
        this.disk = disk;
        raft.priorities().judgeSuccessorsBy(voter -> view().voters().canLead(voter));
    }

    void advance(long time, AppliedState machine) {
        now = time;
        if (now - reviewedAt >= REVIEW_INTERVAL) {
            reviewedAt = now;
            long fsync = fsyncOfQuorum();
            leastHorizon = 2 * fsync + Math.min(2 * fsync, patience / 4);
            diskLimit = DiskLimit.of(
                    raft.configuration(), this::capacity, machine.state().storedBytes());
        }
    }

    DiskCapacity capacity(ReplicaId replica) {
        return replica.equals(raft.self()) ? ownCapacity.get() : report(replica).capacity();
    }

    DiskLimit diskLimit() {
        return diskLimit;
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

    /**
     * Returns the least time for which a window of writes must keep the disks busy, so that they do
     * not spend it all on fsyncs. A write waits for two of those: the running one and its own. As
     * long again is left for the bytes, unless the disks would then look stalled.
     */
    long leastHorizon() {
        return leastHorizon;
    }

    /** A disk that is not reported counts as this node's own. */
    private long fsyncOfQuorum() {
        List<Member> voters = raft.configuration().current().voters();
        List<ReplicaId> silent = raft.peers().stream()
                .filter(peer -> !peer.active())
                .map(PeerView::replica)
                .toList();
        long[] times = voters.stream()
                .map(Member::replica)
                .filter(voter -> !silent.contains(voter))
                .mapToLong(voter -> report(voter).fsyncTime())
                .map(time -> time > 0 ? time : disk.fsyncTime())
                .sorted()
                .toArray();
        return times.length == 0 ? 0 : times[Math.min(voters.size() / 2, times.length - 1)];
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
