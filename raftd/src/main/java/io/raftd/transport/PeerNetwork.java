package io.raftd.transport;

import io.raftd.node.port.Transport;
import io.raftd.protocol.wire.Joiner;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.LinkProblem;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A transport that also describes its connections, for a node's status. */
public interface PeerNetwork extends Transport {
    /** Returns each peer that cannot be reached, at the address that is tried, with the reason. */
    Map<Member, LinkProblem> problems();

    /** Returns the peers that announce another address than the configuration has. */
    List<Member> elsewhere();

    /** Returns for how long the link to a peer has been broken, or 0 if that is unknown. */
    long downMs(ReplicaId peer);

    /** Returns the disk ids of the nodes that have answered this one's search for a cluster. */
    List<UUID> seedDisks();

    /** Returns the addresses in {@code --join}. */
    List<String> joinAddresses();

    Map<ReplicaId, Long> roundTripsUs();

    /** Returns the connected nodes that have no cluster. */
    List<Joiner> waitingToJoin();

    /** Returns whether this node has found that it is a copy of one that runs elsewhere. */
    default boolean isCopy() {
        return false;
    }
}
