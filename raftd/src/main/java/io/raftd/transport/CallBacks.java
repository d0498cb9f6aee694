package io.raftd.transport;

import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The temporary links over which this node answers a replica that it cannot reach as a member. A
 * node sends only on connections that it has opened, so it must call back in order to answer.
 *
 * <p>This node's configuration may be out of date. It then lacks a new member, or has a member at
 * an old address, and the call-back goes to the address that the replica has announced. The link to
 * a member that has just been removed also becomes a call-back, so that its last messages arrive.
 */
final class CallBacks {
    private final Map<ReplicaId, TemporaryLink> links = new HashMap<>();
    private final PeerAddresses addresses;
    private final BiFunction<ReplicaId, String, PeerLink> dial;

    /** {@code dial} opens a link to a replica at an address. */
    CallBacks(PeerAddresses addresses, BiFunction<ReplicaId, String, PeerLink> dial) {
        this.addresses = addresses;
        this.dial = dial;
    }

    /**
     * Calls back a replica that has connected to this node and is not a member. It may be one in a
     * configuration that this node has not received yet.
     */
    void calledBy(InboundLink caller) {
        PeerLink link = link(caller.from);
        if (link == null) {
            open(caller.from, caller.address);
        } else {
            link.peerConnected();
        }
    }

    private void open(ReplicaId replica, String address) {
        if (links.size() < TemporaryLink.MAX_OF_A_KIND) {
            keep(replica, dial.apply(replica, address));
        }
    }

    /** Makes this link the replica's call-back, in place of any other. */
    void keep(ReplicaId replica, PeerLink link) {
        TemporaryLink replaced = links.put(replica, new TemporaryLink(link));
        if (replaced != null) {
            replaced.close();
        }
    }

    /** Closes the replica's call-back, if it has one. */
    void drop(ReplicaId replica) {
        TemporaryLink callBack = links.remove(replica);
        if (callBack != null) {
            callBack.close();
        }
    }

    /** Returns the replica's call-back, or null. This does not keep it from closing when idle. */
    @Nullable
    PeerLink link(ReplicaId replica) {
        TemporaryLink callBack = links.get(replica);
        return callBack == null ? null : callBack.link();
    }

    /**
     * Returns the link over which to send a message, or null if there is none. Opens a call-back if
     * the message needs one.
     *
     * @param link the link to the receiver as a member, or null if it is not a member
     */
    @Nullable
    PeerLink route(Message message, @Nullable PeerLink link) {
        boolean follows = link == null || !link.isReady() && followsTheSender(message);
        List<String> others = follows ? addresses.alternatives(message.to()) : List.of();
        if (!others.isEmpty() && !links.containsKey(message.to())) {
            open(message.to(), others.getFirst());
        }
        TemporaryLink callBack = link == null || !others.isEmpty() ? links.get(message.to()) : null;
        if (callBack == null) {
            return link;
        }
        PeerLink back = callBack.use();
        // A vote waits for the link to open. By the candidate's next round, it may be closed again.
        if (!back.isReady()
                && (message instanceof Message.PreVoteReply
                        || message instanceof Message.VoteReply)) {
            callBack.hold(message);
        }
        return back;
    }

    /**
     * Returns whether the message may go to a member's announced address. A node whose log is
     * behind may list its leader at an old one, and could otherwise never catch up. Votes and
     * entries must not, or two copies of one data directory could both count.
     */
    private static boolean followsTheSender(Message message) {
        return message instanceof Message.AppendReply
                || message instanceof Message.AppendRejected
                || message instanceof Message.InstallReply
                || message instanceof Message.SnapshotOffer
                || message instanceof Message.LogLost
                || message instanceof Message.ReadIndexRequest;
    }

    /** Returns the failed call-backs of the replicas that are still connected to this node. */
    Map<ReplicaId, PeerLink> failed() {
        Map<ReplicaId, PeerLink> failed = new HashMap<>();
        links.forEach((caller, callBack) -> {
            if (callBack.link().hasFailed() && addresses.isCalling(caller)) {
                failed.put(caller, callBack.link());
            }
        });
        return failed;
    }

    /** Closes the idle call-backs, and lets the failed ones try their caller's other addresses. */
    void tick() {
        links.values().removeIf(callBack -> !callBack.tick());
        links.forEach((caller, callBack) -> callBack.fallBackTo(
                addresses.alternatives(caller), address -> dial.apply(caller, address)));
    }

    void flush() {
        links.values().forEach(TemporaryLink::flush);
    }

    void close() {
        links.values().forEach(TemporaryLink::close);
    }
}
