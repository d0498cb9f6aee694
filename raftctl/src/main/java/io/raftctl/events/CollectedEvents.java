package io.raftctl.events;

import io.raftctl.cli.Globals;
import io.raftctl.events.timeline.NodeEvent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The full contents of the event journals of all reachable nodes.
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

    /** Reads the journals of all nodes that answer within the timeout. */
    public static CollectedEvents of(Globals globals, Duration timeout) {
        try (RemoteJournals journals =
                new RemoteJournals(globals.clients().create(), timeout, timeout)) {
            Journals.Batch batch = journals.next();
            Map<String, List<String>> flaws = new TreeMap<>();
            for (Journals.Flaw flaw : batch.flaws()) {
                flaws.computeIfAbsent(flaw.source(), node -> new ArrayList<>()).add(flaw.text());
            }
            return new CollectedEvents(batch.found(), batch.unread(), flaws);
        }
    }
}
