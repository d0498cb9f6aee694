package io.raftd.node.port;

import io.raftd.raft.model.ReplicaId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Copies journal events between members. The transport carries an offer to each peer with every
 * keepalive, and may lose any of them.
 */
public interface EventExchange {
    /** Offers nothing and keeps nothing. */
    EventExchange NONE = new EventExchange() {
        @Override
        public @Nullable Offer offerTo(ReplicaId peer) {
            return null;
        }

        @Override
        public void received(ReplicaId peer, Offer offer) {}
    };

    /** The highest sequence number and the latest time among some events of one journal. */
    record Position(long seq, long timeMs) {}

    /**
     * What one member tells another.
     *
     * @param held how much of each journal the sender has, by the disk of that journal
     * @param events the serialized events that the receiver lacks, oldest first
     */
    record Offer(Map<UUID, Position> held, List<byte[]> events) {}

    /** Returns null while this node takes no part. */
    @Nullable
    Offer offerTo(ReplicaId peer);

    void received(ReplicaId peer, Offer offer);
}
