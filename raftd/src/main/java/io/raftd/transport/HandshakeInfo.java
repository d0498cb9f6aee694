package io.raftd.transport;

import io.raftd.names.MemberState;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.OldestRelease;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Welcome;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.NodeTls;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds this node's handshake messages, HELLO and WELCOME. Also decides whether a peer must be
 * rejected. A peer is rejected if it was removed from the cluster or if its version of raftd is too
 * old.
 *
 * @param status supplies the node's current status. The supplier is called on the event loop.
 * @param maxRequestBytes the maximum combined size of a key and its value
 * @param capabilities the capabilities that this node announces to other members
 * @param tls the node's TLS layer, or null if the node does not use TLS
 * @param rightsRevision supplies the field of that name in a HELLO
 * @param process a random number that tells this process from one on a copy of its data directory
 */
public record HandshakeInfo(
        Supplier<NodeStatus> status,
        String version,
        int maxRequestBytes,
        PeerCapabilities capabilities,
        @Nullable NodeTls tls,
        LongSupplier rightsRevision,
        long process) {
    ReplicaId self() {
        return status.get().self();
    }

    /** Returns the cluster id, or null while the node belongs to no cluster. */
    @Nullable
    UUID cluster() {
        return status.get().cluster();
    }

    /** Throws if the HELLO is meant for another node, disk or cluster. */
    void checkTarget(Hello hello) throws FrameException {
        ReplicaId self = self();
        if (!hello.getTargetNode().isEmpty() && !hello.getTargetNode().equals(self.node())) {
            throw mismatch("this is node " + self.node() + ", not " + hello.getTargetNode());
        }
        if (!hello.getTargetDisk().isEmpty()
                && !hello.getTargetDisk().equals(Uuids.bytes(self.disk()))) {
            throw mismatch("this is " + self
                    + ", but another disk id was expected; was the data directory replaced?");
        }
        UUID cluster = cluster();
        if (!hello.getCluster().isEmpty()
                && cluster != null
                && !hello.getCluster().equals(Uuids.bytes(cluster))) {
            throw mismatch(self.node() + " belongs to another cluster, " + cluster);
        }
    }

    static FrameException mismatch(String message) {
        return new FrameException(ErrorCode.MISMATCH, message);
    }

    /** Returns the replica's address in this node's configuration, or null if it is no member. */
    @Nullable
    String storedAddress(ReplicaId replica) {
        Configuration configuration = status.get().membership().configuration();
        Member stored = configuration == null ? null : configuration.member(replica);
        return stored == null ? null : stored.address();
    }

    boolean leads(ReplicaId replica) {
        return self().equals(status.get().leader()) && storedAddress(replica) != null;
    }

    /** Returns whether a committed configuration has removed the replica. */
    boolean hasRemoved(ReplicaId replica) {
        NodeStatus now = status.get();
        Configuration configuration = now.membership().configuration();
        return configuration != null
                && now.membership().index() <= now.log().commitIndex()
                && configuration.removed().contains(replica);
    }

    /**
     * Returns whether a new replica has only the certificate of a removed id to show. A node that
     * has no leader cannot tell: the id may have been added again, and may even lead.
     */
    boolean usesRemovedId(ReplicaId replica) {
        if (tls == null) {
            return false;
        }
        NodeStatus now = status.get();
        Configuration configuration = now.membership().configuration();
        return configuration != null
                && now.leader() != null
                && !replica.equals(now.leader())
                && !configuration.removed().contains(replica)
                && configuration.removedIds().contains(replica.node());
    }

    /** Returns the error that tells a replica that it has been removed permanently. */
    FrameException removed(ReplicaId replica) {
        return new FrameException(
                ErrorCode.REMOVED, replica + " was removed from cluster " + cluster());
    }

    /**
     * Returns the error for a node whose release is too old for this one or for the cluster's
     * feature level, or null if the node may connect. An uncommitted level does not count, because
     * it may still be rolled back.
     */
    @Nullable
    FrameException outdated(String node, String release, int featureLevel) {
        Advice tooOld = OldestRelease.refusal(node, release);
        if (tooOld != null) {
            return new FrameException(ErrorCode.MISMATCH, tooOld);
        }
        NodeStatus now = status.get();
        Configuration c = now.membership().configuration();
        return c == null
                        || featureLevel >= c.featureLevel()
                        || now.membership().index() > now.log().commitIndex()
                ? null
                : new FrameException(
                        ErrorCode.MISMATCH,
                        Advice.of(
                                "the cluster has feature level " + c.featureLevel()
                                        + ", but raftd on " + node + " supports only level "
                                        + featureLevel,
                                "upgrade raftd on " + node));
    }

    /** Starts a HELLO that identifies this node. The caller adds the purpose and the target. */
    Hello.Builder hello() {
        NodeStatus now = status.get();
        Hello.Builder hello = Hello.newBuilder()
                .setNode(now.self().node())
                .setDisk(Uuids.bytes(now.self().disk()))
                .setAddress(now.address())
                .setVersion(version)
                .setRightsRevision(rightsRevision.getAsLong())
                .setJoining(now.cluster() == null && now.state() != MemberState.DAMAGED)
                .setFeatureLevel(capabilities.featureLevel())
                .setMaxStateBytes(capabilities.maxStateBytes());
        if (now.cluster() != null) {
            hello.setCluster(Uuids.bytes(now.cluster()));
        }
        String stored = storedAddress(now.self());
        if (stored != null && !HostPort.same(stored, now.address())) {
            hello.setStoredAddress(stored);
        }
        return hello;
    }

    /** Returns the WELCOME that answers an accepted HELLO. */
    public Welcome welcome() {
        NodeStatus now = status.get();
        Welcome.Builder welcome = Welcome.newBuilder()
                .setNode(now.self().node())
                .setDisk(Uuids.bytes(now.self().disk()))
                .setAddress(now.address())
                .setVersion(version)
                .setFeatureLevel(capabilities.featureLevel())
                .setMaxStateBytes(capabilities.maxStateBytes())
                .setClusterTimeMs(now.machine().clusterTimeMs())
                .setMaxRequestBytes(maxRequestBytes)
                .setProcess(process)
                .setRelays(!now.isAtUnrecordedAddress());
        if (now.cluster() != null) {
            welcome.setCluster(Uuids.bytes(now.cluster()));
        }
        Configuration configuration = now.membership().configuration();
        if (configuration != null) {
            for (Member m : configuration.members()) {
                MemberInfo info = info(m, configuration.isVoter(m.replica()));
                if (now.isAtUnrecordedAddress()) {
                    welcome.addUnconfirmedMembers(info);
                } else {
                    welcome.addMembers(info);
                }
                if (m.replica().equals(now.leader())) {
                    welcome.setLeader(info);
                }
            }
        }
        return welcome.build();
    }

    private static MemberInfo info(Member m, boolean voter) {
        return MemberInfo.newBuilder()
                .setNode(m.replica().node())
                .setDisk(Uuids.bytes(m.replica().disk()))
                .setAddress(m.address())
                .setVoter(voter)
                .build();
    }
}
