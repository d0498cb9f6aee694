package io.raftctl.health.events;

import io.raftctl.cluster.timeline.NodeEvent;
import io.raftd.protocol.wire.EventsPage;
import io.raftd.protocol.wire.EventsRead;
import io.raftd.protocol.wire.JournalEvent;
import io.raftd.protocol.wire.Request;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers how far each node's event journal has been read, and builds the requests for the unread
 * events. The read position in a node's journal is called that node's cursor.
 */
final class JournalCursors {
    /** The sequence number of the last event read, by node id. */
    private final Map<String, Long> lastRead = new HashMap<>();

    /** The time of the last event read or skipped, by node id. */
    private final Map<String, Long> lastMs = new HashMap<>();

    /** The times up to which events have been read before {@link #rewind}, by node id. */
    private final Map<String, Long> knownUntilMs = new HashMap<>();

    /**
     * Starts again, because another cluster has taken over. Its nodes may have the same ids. A
     * restored node has a new journal, but a recovered one has kept its events, so only their times
     * tell which are new.
     */
    void rewind() {
        lastRead.clear();
        knownUntilMs.putAll(lastMs);
    }

    /** Moves the cursor to the end of this page's journal. */
    void skip(EventsPage page) {
        put(page.getNode(), page.getLastSeq());
        lastMs.put(page.getNode(), System.currentTimeMillis());
    }

    /** Returns true if the node has a cursor. */
    boolean has(String node) {
        return lastRead.containsKey(node);
    }

    /** Sets the node's cursor, so that reading continues after {@code seq}. */
    void put(String node, long seq) {
        lastRead.put(node, seq);
    }

    /**
     * Builds a request for the events after the cursors.
     *
     * @param maxBytes the page size, or 0 for the node's default
     */
    Request request(int maxBytes) {
        EventsRead.Builder read = EventsRead.newBuilder().setMaxBytes(maxBytes);
        lastRead.forEach((node, seq) -> read.addAfterBuilder().setNode(node).setSeq(seq));
        return Request.newBuilder().setEventsRead(read).build();
    }

    /**
     * Returns a page's events and advances the cursor. If the node has started a new journal, the
     * cursor moves back to the start of that journal.
     */
    List<NodeEvent> take(EventsPage page) {
        List<NodeEvent> found = new ArrayList<>();
        String node = page.getNode();
        for (JournalEvent event : page.getEventsList()) {
            if (event.getTimeMs() > knownUntilMs.getOrDefault(node, Long.MIN_VALUE)) {
                found.add(EventDecoder.toNodeEvent(event, event.getSeq()));
                knownUntilMs.remove(node);
                lastMs.put(node, event.getTimeMs());
            }
            lastRead.put(node, event.getSeq());
        }
        if (page.getLastSeq() < lastRead.getOrDefault(node, 0L)) {
            lastRead.put(node, 0L);
        }
        return found;
    }
}
