package io.raftd.transport;

import io.raftd.node.port.EventExchange;
import io.raftd.node.port.LinkStatus;
import io.raftd.node.port.Transport;
import io.raftd.protocol.wire.Joiner;

import java.util.List;

/** A transport that also describes its connections, for a node's status. */
public interface PeerNetwork extends Transport, LinkStatus {
    /** Returns the connected nodes that have no cluster. */
    List<Joiner> waitingToJoin();

    /** Sends the offers of the exchange with the keepalives, if this network has any. */
    default void carry(EventExchange exchange) {}

    /** Returns whether this node has found that it is a copy of one that runs elsewhere. */
    default boolean isCopy() {
        return false;
    }
}
