package io.raftctl.events;

import io.raftctl.cli.Globals;
import io.raftctl.events.timeline.NodeEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * All that the journals of running nodes hold.
 *
 * @param events in no order
 * @param flaws what can't be read of the journals that were, by node
 */
public record CollectedEvents(
        List<NodeEvent> events, List<Unread> unread, Map<String, List<String>> flaws) {
    /** A journal that was not read; {@code whose} ends with its node's address. */
    public record Unread(String whose, String cause) {
        /** Whether it is that of the node there. */
        public boolean isOf(String address) {
            return whose.equals(address) || whose.endsWith("(" + address + ")");
        }
    }

    public CollectedEvents {
        events = List.copyOf(events);
        unread = List.copyOf(unread);
        flaws = Map.copyOf(flaws);
    }

    /** Of all nodes that answer; others are waited for so long. */
    public static CollectedEvents of(Globals globals, Duration patience) {
        try (RemoteJournals journals = new RemoteJournals(globals, patience, patience)) {
            Journals.Look look = journals.next();
            Map<String, List<String>> flaws = new TreeMap<>();
            for (String flaw : look.flaws()) {
                String[] parts = flaw.split(": ", 2);
                flaws.computeIfAbsent(parts[0], node -> new ArrayList<>())
                        .add(parts[parts.length - 1]);
            }
            return new CollectedEvents(look.found(), look.unread(), flaws);
        }
    }
}
