package io.raftctl.health.inspect;

import io.raftctl.cluster.NodeMessage;
import io.raftd.protocol.wire.LogMessage;
import io.raftd.protocol.wire.MessagesPage;
import io.raftd.protocol.wire.MessagesRead;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Remembers how far each node's messages have been read, and merges the new ones by time. */
final class MessageCursors {
    private final MessageLevel level;
    private final Map<String, MessagesRead.After> positions = new HashMap<>();

    /**
     * What one round of requests has brought.
     *
     * @param messages the new messages of all nodes, oldest first
     * @param droppedUntilMs for each node that has dropped unread messages, the time of the newest
     * @param restarted the nodes whose former process may have written more than was read
     */
    record Batch(
            List<NodeMessage> messages, Map<String, Long> droppedUntilMs, List<String> restarted) {}

    /** A message, and the time by which it is sorted. */
    private record Placed(long timeMs, NodeMessage message) {}

    MessageCursors(MessageLevel level) {
        this.level = level;
    }

    /** Returns the request for what is new. It suits every node. */
    Request request() {
        return Request.newBuilder()
                .setMessagesRead(MessagesRead.newBuilder()
                        .addAllAfter(positions.values())
                        .setDebug(level == MessageLevel.DEBUG))
                .build();
    }

    /** Takes the responses by node. A node's messages keep their order if its clock steps back. */
    Batch take(Map<String, Response> responses) {
        List<Placed> found = new ArrayList<>();
        Map<String, Long> dropped = new TreeMap<>();
        List<String> restarted = new ArrayList<>();
        responses.forEach((node, response) -> {
            MessagesPage page = response.getMessages();
            MessagesRead.After before = positions.put(node, page.getNext());
            if (before != null && before.getProcess() != page.getNext().getProcess()) {
                restarted.add(node);
            }
            if (page.getDroppedUntilMs() != 0) {
                dropped.put(node, page.getDroppedUntilMs());
            }
            long timeMs = 0;
            for (LogMessage message : page.getMessagesList()) {
                timeMs = Math.max(timeMs, message.getTimeMs());
                if (level.shows(message.getLevel())) {
                    found.add(new Placed(timeMs, new NodeMessage(node, message)));
                }
            }
        });
        found.sort(Comparator.comparingLong(Placed::timeMs));
        return new Batch(found.stream().map(Placed::message).toList(), dropped, restarted);
    }
}
