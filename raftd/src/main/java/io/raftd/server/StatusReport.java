package io.raftd.server;

import io.raftd.node.FeatureLevelSupport;
import io.raftd.node.NodeStatus;
import io.raftd.node.PeerCapabilities;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.raft.Configuration;
import io.raftd.raft.Event.RoleName;
import io.raftd.raft.Member;
import io.raftd.raft.ReplicaId;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node as it shows itself to operators. */
public final class StatusReport {
    private final Supplier<NodeStatus> node;
    private final Gauges gauges;
    private final @Nullable FaultInjection faults;
    private final String version;
    private final long startedAt = System.nanoTime();

    /** {@code faults}: where they are put into this node, or null where it takes none. */
    public StatusReport(
            Supplier<NodeStatus> node,
            Gauges gauges,
            @Nullable FaultInjection faults,
            String version) {
        this.node = node;
        this.gauges = gauges;
        this.faults = faults;
        this.version = version;
    }

    NodeStatus node() {
        return node.get();
    }

    Gauges gauges() {
        return gauges;
    }

    @Nullable
    FaultInjection faults() {
        return faults;
    }

    ClientResponse answer() {
        NodeStatus now = node.get();
        NodeStatus.LogPosition log = now.log();
        Status.Builder status = Status.newBuilder()
                .setNode(now.self().node())
                .setDisk(Uuids.bytes(now.self().disk()))
                .setAddress(now.address())
                .setState(now.state().name().toLowerCase(Locale.ROOT))
                .setRole(role(now))
                .setTerm(now.term())
                .setVotedFor(name(now.votedFor()))
                .setLeader(name(now.leader()))
                .setCommitIndex(log.commitIndex())
                .setAppliedIndex(log.appliedIndex())
                .setFirstIndex(log.firstIndex())
                .setLastIndex(log.lastIndex())
                .setLastTerm(log.lastTerm())
                .setConfigIndex(now.configurationIndex())
                .setStateSize(now.size().bytes())
                .setStateLimit(now.size().maxBytes())
                .setStateTwice(now.size().twiceBytes())
                .setStateDigest(now.digest())
                .setDigestIndex(now.digestIndex());
        if (now.cluster() != null) {
            status.setCluster(Uuids.bytes(now.cluster()));
        }
        addMembers(status, now.configuration());
        addLevel(status, now);
        now.peers().forEach(p -> status.addPeers(peer(p, now.traits().get(p.replica()))));
        if (now.snapshot() != null) {
            status.setSnapshotIndex(now.snapshot().index())
                    .setSnapshotTerm(now.snapshot().term());
        }
        if (now.incoming() != null) {
            status.setTransfer(transfer(now.incoming()));
        }
        measure(status);
        if (faults != null) {
            status.setFaults(FaultRequests.wire(faults.active()));
        }
        if (now.full()) {
            status.addAlarms("NO_SPACE");
        }
        if (now.diverged()) {
            status.addAlarms("DIVERGED");
        }
        String hint = hint(now);
        if (hint != null) {
            status.setHint(hint);
        }
        gauges.elsewhere()
                .forEach(m -> status.addElsewhere(ClientResponse.member(m, isVoter(now, m))));
        return ClientResponse.of(
                Response.newBuilder().setStatus(status).setClusterTimeMs(now.clusterTimeMs()));
    }

    private static boolean isVoter(NodeStatus now, Member m) {
        return now.configuration() != null && now.configuration().isVoter(m.replica());
    }

    /** What an operator should do next; null when there is nothing. */
    public static @Nullable String hint(NodeStatus now) {
        Configuration c = now.configuration();
        Member entry = c == null ? null : c.member(now.self());
        if (now.hint() != null || entry == null) {
            return now.hint();
        }
        boolean apart = Endpoint.areApart(entry.address(), now.address());
        String node = now.self().node();
        return apart
                ? "the cluster has " + node + " at " + entry.address() + ", but it is at "
                        + now.address() + ": raftctl member update " + node + " " + now.address()
                : null;
    }

    private static String role(NodeStatus now) {
        RoleName role = now.role();
        if (role == null) {
            return "";
        }
        Configuration c = now.configuration();
        boolean learner = role == RoleName.FOLLOWER && c != null && !c.isVoter(now.self());
        return learner ? "learner" : role.name().toLowerCase(Locale.ROOT);
    }

    private static String name(@Nullable ReplicaId replica) {
        return replica == null ? "" : replica.node();
    }

    private static void addMembers(Status.Builder status, @Nullable Configuration c) {
        if (c == null) {
            return;
        }
        status.setJoint(c.isJoint());
        if (c.lease() != null) {
            status.setLease(ClientResponse.lease(c.lease()));
        }
        List<Member> members = c.members();
        for (Member m : members) {
            if (c.isVoter(m.replica())) {
                status.addVoters(ClientResponse.member(m, true));
            } else {
                status.addLearners(ClientResponse.member(m, false));
            }
        }
        for (ReplicaId gone : c.removed()) {
            status.addRemovedBuilder().setNode(gone.node()).setDisk(Uuids.bytes(gone.disk()));
        }
    }

    /** A node without a cluster says what it supports itself. */
    private static void addLevel(Status.Builder status, NodeStatus now) {
        Configuration c = now.configuration();
        if (c == null) {
            PeerCapabilities own = now.traits().get(now.self());
            status.setMaxFeatureLevel(own == null ? 0 : own.featureLevel());
            return;
        }
        FeatureLevelSupport outlook = FeatureLevelSupport.of(c, now.traits());
        status.setFeatureLevel(c.featureLevel()).setMaxFeatureLevel(outlook.highest());
        for (FeatureLevelSupport.Laggard by : outlook.heldBackBy()) {
            status.addHeldBackByBuilder().setNode(by.node()).setFeatureLevel(by.featureLevel());
        }
    }

    private static PeerStatus peer(NodeStatus.Peer p, @Nullable PeerCapabilities traits) {
        PeerStatus.Builder peer = PeerStatus.newBuilder()
                .setNode(p.replica().node())
                .setDisk(Uuids.bytes(p.replica().disk()))
                .setMatchIndex(p.matchIndex())
                .setRecentlyActive(p.recentlyActive());
        if (p.lastContactMs() != null) {
            peer.setLastContactMs(p.lastContactMs());
        }
        if (traits != null) {
            peer.setFeatureLevel(traits.featureLevel());
        }
        if (p.installing() != null) {
            peer.setTransfer(transfer(p.installing()));
        }
        return peer.build();
    }

    private static SnapshotTransfer transfer(NodeStatus.Transfer transfer) {
        SnapshotTransfer.Builder wire = SnapshotTransfer.newBuilder()
                .setKind("snapshot")
                .setDoneBytes(transfer.doneBytes())
                .setTotalBytes(transfer.snapshot().bytes());
        if (transfer.etaMs() != null) {
            wire.setEtaMs(transfer.etaMs());
        }
        return wire.build();
    }

    private void measure(Status.Builder status) {
        status.setLogBytes(gauges.logBytes())
                .setDiskFreeBytes(gauges.diskFreeBytes())
                .setOpsPerSecond(gauges.opsPerSecond())
                .setWallTimeMs(System.currentTimeMillis())
                .setUptimeMs(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedAt))
                .setVersion(version)
                .addAllProblems(gauges.problems());
        Long fsyncP99Us = gauges.fsyncP99Us();
        if (fsyncP99Us != null) {
            status.setForceP99Us(fsyncP99Us);
        }
    }
}
