package io.raftctl.cluster.timeline;

import java.util.List;
import java.util.Map;

/**
 * What has been read from the event journals of the nodes.
 *
 * @param events the events, unordered
 * @param unread the journals that could not be read at all
 * @param flaws descriptions of any damage in the journals that were read, keyed by node id
 */
public record CollectedEvents(
        List<NodeEvent> events, List<Unread> unread, Map<String, List<String>> flaws) {
    /**
     * A journal that could not be read.
     *
     * @param node the node's id, or empty if it is unknown
     * @param place the node's address, or a data directory
     */
    public record Unread(String node, String place, String cause) {
        /** Returns the node id if it is known, and the address or directory otherwise. */
        public String name() {
            return node.isEmpty() ? place : node;
        }

        /** Returns the journal's source, such as {@code n3 (10.0.0.3:7001)}. */
        public String whose() {
            return node.isEmpty() ? place : node + " (" + place + ")";
        }
    }

    public CollectedEvents {
        events = List.copyOf(events);
        unread = List.copyOf(unread);
        flaws = Map.copyOf(flaws);
    }
}
