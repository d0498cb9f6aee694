package io.raftd.server.events;

import com.google.protobuf.InvalidProtocolBufferException;
import io.raftd.names.EventType;
import io.raftd.node.port.EventExchange;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.JournalEvent;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Spreads the {@link EventType#isShared shared} events to all members, so that the account of an
 * election does not depend on which nodes are left.
 *
 * <p>Each member announces how much of each journal it has, and its peers send what it lacks. They
 * also pass on their copies, so a new member gets the events of former ones. This class holds the
 * newest events in memory. It is thread-safe, and does no I/O.
 */
public final class SharedEvents implements EventExchange {
    private static final int KEPT_BYTES = 256 << 10;
    private static final int BATCH_BYTES = 16 << 10;

    /** More journals than the kept events can come from. It bounds the size of an offer. */
    private static final int MAX_JOURNALS = 2000;

    /** A batch counts as lost if the peer has not confirmed it after this many offers. */
    private static final int PATIENCE = 10;

    private final ReplicaId self;
    private final Consumer<List<JournalEvent>> store;
    private final Deque<Kept> kept = new ArrayDeque<>();
    private final SequencedMap<UUID, Position> held = new LinkedHashMap<>();
    private final Map<ReplicaId, Peer> peers = new HashMap<>();
    private int keptBytes;
    private State state = State.RECALLING;

    private enum State {
        RECALLING,
        OPEN,
        CLOSED
    }

    private record Kept(UUID disk, long seq, long timeMs, byte[] bytes) {
        static Kept of(JournalEvent copy) {
            return new Kept(
                    Uuids.uuid(copy.getDisk()),
                    copy.getSeq(),
                    copy.getTimeMs(),
                    copy.toByteArray());
        }

        /** A power loss can set the numbers back, and a correction of the clock the times. */
        boolean isBeyond(Map<UUID, Position> positions) {
            Position end = positions.get(disk);
            return end == null || seq > end.seq() || timeMs > end.timeMs();
        }
    }

    private static final class Peer {
        Map<UUID, Position> held = Map.of();

        /** The end of the last batch. One batch at a time leaves a slow link to the log. */
        @Nullable
        Kept sent;

        int waited;
    }

    /** {@code store} writes new copies to the journal, and must not block. */
    SharedEvents(ReplicaId self, Consumer<List<JournalEvent>> store) {
        this.self = self;
        this.store = store;
    }

    /** Takes an event that this node has just written, with its sequence number. */
    synchronized void written(JournalEvent event) {
        if (EventType.of(event.getType()).isShared()) {
            keep(Kept.of(event.toBuilder().setDisk(Uuids.bytes(self.disk())).build()));
        }
    }

    /** Takes an event of an earlier run. */
    synchronized void recalled(JournalEvent event) {
        written(event);
        event.getCopiesList().forEach(copy -> keep(Kept.of(copy)));
    }

    /** Begins the exchange, once the earlier runs have been recalled. */
    synchronized void open() {
        state = state == State.RECALLING ? State.OPEN : state;
    }

    /** Accepts no more copies, and lets the next offer to each peer go out without waiting. */
    public synchronized void close() {
        state = State.CLOSED;
    }

    /** Returns false if the event is not new, or too large to pass on. */
    private boolean keep(Kept event) {
        if (!event.isBeyond(held) || event.bytes.length > BATCH_BYTES) {
            return false;
        }
        Position end = held.getOrDefault(event.disk, new Position(0, 0));
        held.putLast(
                event.disk,
                new Position(Math.max(end.seq(), event.seq), Math.max(end.timeMs(), event.timeMs)));
        if (held.size() > MAX_JOURNALS) {
            held.pollFirstEntry();
        }
        kept.add(event);
        keptBytes += event.bytes.length;
        while (keptBytes > KEPT_BYTES) {
            keptBytes -= kept.remove().bytes.length;
        }
        return true;
    }

    @Override
    public synchronized @Nullable Offer offerTo(ReplicaId replica) {
        if (state == State.RECALLING) {
            return null;
        }
        Peer peer = peers.get(replica);
        return new Offer(
                Map.copyOf(held),
                peer == null || peer.held.equals(held) || awaits(peer)
                        ? List.of()
                        : batch(replica, peer));
    }

    private boolean awaits(Peer peer) {
        return state == State.OPEN
                && peer.sent != null
                && peer.sent.isBeyond(peer.held)
                && ++peer.waited < PATIENCE;
    }

    private List<byte[]> batch(ReplicaId replica, Peer peer) {
        List<byte[]> batch = new ArrayList<>();
        int bytes = 0;
        peer.sent = null;
        peer.waited = 0;
        for (Kept event : kept) {
            if (!event.disk.equals(replica.disk()) && event.isBeyond(peer.held)) {
                bytes += event.bytes.length;
                if (bytes > BATCH_BYTES) {
                    break;
                }
                batch.add(event.bytes);
                peer.sent = event;
            }
        }
        return batch;
    }

    /** Throws IllegalArgumentException if an event is malformed, and then takes nothing. */
    @Override
    public synchronized void received(ReplicaId replica, Offer offer) {
        List<JournalEvent> copies =
                offer.events().stream().map(SharedEvents::parse).toList();
        peers.computeIfAbsent(replica, _ -> new Peer()).held = offer.held();
        List<JournalEvent> news = new ArrayList<>();
        for (JournalEvent copy : copies) {
            if (state == State.OPEN && keep(Kept.of(copy))) {
                news.add(copy);
            }
        }
        if (!news.isEmpty()) {
            store.accept(news);
        }
    }

    private static JournalEvent parse(byte[] bytes) {
        try {
            JournalEvent copy = JournalEvent.parseFrom(bytes);
            if (copy.getDisk().size() != Uuids.BYTES) {
                throw new IllegalArgumentException("an event from another node has no disk id");
            }
            return copy;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
