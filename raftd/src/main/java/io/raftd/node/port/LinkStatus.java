package io.raftd.node.port;

import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.LinkProblem;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The state of a node's connections to its peers, for its status. */
public interface LinkStatus {
    /**
     * Returns the peers at the addresses at which this node reaches them, or that they announce.
     */
    List<Member> connections();

    /** Returns each peer that cannot be reached, at the address that is tried, with the reason. */
    Map<Member, LinkProblem> problems();

    /** Returns the peers that announce another address than the configuration has, at that one. */
    List<Member> elsewhere();

    /** Returns for how long the link to a peer has been broken, or 0 if that is unknown. */
    long downMs(ReplicaId peer);

    /** Returns the disk ids of the nodes that have answered this one's search for a cluster. */
    List<UUID> seedDisks();

    /** Returns the addresses in {@code --join}. */
    List<String> joinAddresses();

    Map<ReplicaId, Long> roundTripsUs();
}
