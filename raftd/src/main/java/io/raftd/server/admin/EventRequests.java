package io.raftd.server.admin;

import com.google.protobuf.InvalidProtocolBufferException;

import io.raftd.node.port.JournalPage;
import io.raftd.protocol.wire.EventsPage;
import io.raftd.protocol.wire.EventsRead;
import io.raftd.protocol.wire.JournalEvent;
import io.raftd.protocol.wire.Response;
import io.raftd.server.call.ClientResponse;

/**
 * Decodes the requests with which clients read this node's event journal, and encodes the
 * responses. The journal is the node's stored history of events such as elections.
 */
public final class EventRequests {

    private EventRequests() {}

    /**
     * Returns the sequence number of the last event that the client has already received from
     * {@code node}, or 0 if there is none.
     */
    public static long after(EventsRead wire, String node) {
        return wire.getAfterList().stream()
                .filter(after -> after.getNode().equals(node))
                .mapToLong(EventsRead.After::getSeq)
                .findFirst()
                .orElse(0);
    }

    public static ClientResponse page(JournalPage page, String node) {
        EventsPage.Builder wire = EventsPage.newBuilder()
                .setNode(node)
                .setMore(page.more())
                .setLastSeq(page.lastSeq())
                .addAllFlaws(page.flaws());
        for (JournalPage.Item item : page.items()) {
            try {
                wire.addEvents(JournalEvent.parseFrom(item.event()).toBuilder().setSeq(item.seq()));
            } catch (InvalidProtocolBufferException e) {
                wire.addFlaws("event " + item.seq() + ": " + e.getMessage());
            }
        }
        return ClientResponse.of(Response.newBuilder().setEvents(wire));
    }
}
