package io.raftd.node.port;

import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;

import java.util.List;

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

    /** Sends all queued messages. The node calls this after each batch of inputs. */
    void flush();
}
