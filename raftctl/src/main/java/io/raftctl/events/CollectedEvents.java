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
     * @param whose the journal's source: an address, {@code id (address)} or a data directory
     */
    public record Unread(String whose, String cause) {
        /** Returns the node id if it is known, and the address or directory otherwise. */
        public String name() {
            return whose.replaceFirst(" \\(\\S+:\\d+\\)$", "");
        }

        /** Returns true if the journal belongs to the node at this address. */
        public boolean isOf(String address) {
            return whose.equals(address) || whose.endsWith("(" + address + ")");
        }
    }

    public CollectedEvents {
        events = List.copyOf(events);
        unread = List.copyOf(unread);
        flaws = Map.copyOf(flaws);
    }

    /** Reads the journals of all nodes that answer within the timeout. */
    public static CollectedEvents of(Globals globals, Duration timeout) {
        try (RemoteJournals journals = new RemoteJournals(globals, timeout, timeout)) {
            Journals.Batch batch = journals.next();
            Map<String, List<String>> flaws = new TreeMap<>();
            for (String flaw : batch.flaws()) {
                String[] parts = flaw.split(": ", 2);
                flaws.computeIfAbsent(parts[0], node -> new ArrayList<>())
                        .add(parts[parts.length - 1]);
            }
            return new CollectedEvents(batch.found(), batch.unread(), flaws);
        }
    }
}
