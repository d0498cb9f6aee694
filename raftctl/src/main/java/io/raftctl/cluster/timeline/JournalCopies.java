package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;

/**
 * Completes the journals that were read with the copies that members keep of each other's events.
 * That brings back the events of a node that is down, has lost its disk or has been replaced.
 */
public final class JournalCopies {
    /** After a power loss, a node uses the numbers of its lost events again. */
    private static final BinaryOperator<NodeEvent> LATER =
            BinaryOperator.maxBy(Comparator.comparingLong(NodeEvent::timeMs));

    private JournalCopies() {}

    /**
     * Returns each event once, in no particular order, whether it is an original or a copy. The
     * events from a node's earlier disks get negative sequence numbers, so that they come first.
     */
    public static List<NodeEvent> merged(Collection<NodeEvent> events) {
        Set<NodeEvent> originals = new HashSet<>();
        Map<String, Map<UUID, NavigableMap<Long, NodeEvent>>> copies = new TreeMap<>();
        for (NodeEvent e : events) {
            if (!e.is(EventType.EVENTS_COPIED)) {
                originals.add(e);
            }
            for (NodeEvent.Copy copy : e.copies()) {
                copies.computeIfAbsent(copy.event().node(), _ -> new TreeMap<>())
                        .computeIfAbsent(copy.disk(), _ -> new TreeMap<>())
                        .merge(copy.event().seq(), copy.event(), LATER);
            }
        }
        List<NodeEvent> all = new ArrayList<>(originals);
        copies.forEach((node, disks) -> all.addAll(missing(node, disks.values(), originals)));
        return all;
    }

    /** Returns the copies of one node's events that its own journal does not supply. */
    private static List<NodeEvent> missing(
            String node,
            Collection<NavigableMap<Long, NodeEvent>> disks,
            Set<NodeEvent> originals) {
        NavigableMap<Long, NodeEvent> present = new TreeMap<>();
        originals.stream().filter(e -> e.node().equals(node)).forEach(e -> present.put(e.seq(), e));
        List<NodeEvent> missing = new ArrayList<>();
        long seq = 0;
        for (NavigableMap<Long, NodeEvent> disk : newestFirst(disks)) {
            if (present.isEmpty()) {
                present.putAll(disk);
                missing.addAll(disk.values());
            } else if (disk.values().stream().anyMatch(e -> e.equals(present.get(e.seq())))) {
                List<NodeEvent> outside =
                        new ArrayList<>(disk.headMap(present.firstKey()).values());
                outside.addAll(disk.tailMap(present.lastKey(), false).values());
                outside.forEach(e -> present.put(e.seq(), e));
                outside.stream().filter(e -> !originals.contains(e)).forEach(missing::add);
            } else {
                for (NodeEvent e : disk.descendingMap().values()) {
                    if (!originals.contains(e)) {
                        missing.add(e.numbered(--seq));
                    }
                }
            }
        }
        return missing;
    }

    private static List<NavigableMap<Long, NodeEvent>> newestFirst(
            Collection<NavigableMap<Long, NodeEvent>> disks) {
        return disks.stream()
                .sorted(Comparator.comparingLong(
                        disk -> -disk.lastEntry().getValue().timeMs()))
                .toList();
    }
}
