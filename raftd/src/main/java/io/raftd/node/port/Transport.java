package io.raftd.node.port;

import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to other nodes. Delivery is best effort. A message is dropped if its link is down
 * or has too many bytes queued.
 */
public interface Transport {
    /** Sets the peers to stay connected to. The list does not include this node. */
    void connect(List<Member> peers);

    /** Queues a message for {@link Message#to}. The message is dropped if that peer is unknown. */
    void send(Message message);

    /**
     * Sends a message that helps to form or join a cluster. The receiver may not be a peer yet, so
     * it is identified by its network address.
     */
    void send(String address, BootstrapMessage message);

    /**
     * Returns the replicas with which this node has a connection, in either direction. Each has the
     * address at which it answers, or the one that it has announced.
     */
    List<Member> connections();

    /**
     * Connects to a peer at another address than the configuration has, until that changes. It is
     * refused while the peer answers at its old address, because two processes with copies of one
     * data directory could otherwise act as that peer at the same time.
     *
     * @return why it was refused, or null
     */
    @Nullable
    String moved(ReplicaId replica, String address);

    /**
     * Returns whether another cluster calls at this node's address, because it counts it as a
     * member, or whether this node is a copy of one that runs elsewhere.
     */
    default boolean isClaimed() {
        return false;
    }

    /** Returns the addresses at which this node asks to join if all have failed, and else none. */
    default List<String> silentSeeds() {
        return List.of();
    }

    /** Sends all queued messages. The node calls this after each batch of inputs. */
    void flush();
}
