package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A group of events that repeat one another, such as all the slow writes with the same cause on one
 * node in one term. The group is shown as one line ("folded"), so that repetitions cannot push
 * other events off the screen. An event without repetitions is a group of one.
 *
 * @param events the events of the group, oldest first. There is at least one.
 */
public record FoldedEvent(List<NodeEvent> events) {
    /**
     * The types of event whose repetitions are grouped, each with the names of the fields to
     * compare. Two events of such a type are repetitions if they have the same node, the same term,
     * and the same values in those fields.
     */
    private static final Map<EventType, List<String>> REPEATING = Map.of(
            EventType.SLOW_WRITE,
            List.of("step", "stepNode"),
            EventType.ELECTION_TIMEOUT,
            List.of("leader", "hindrance"),
            EventType.PREVOTE_REQUESTED,
            List.of(),
            EventType.PREVOTE,
            List.of("candidate", "voter", "reason"),
            EventType.ROLE_CHANGED,
            List.of("from", "to", "reason"),
            EventType.TRANSFER_FAILED,
            List.of("target"),
            EventType.SNAPSHOT_TAKEN,
            List.of(),
            EventType.STORAGE_FAULT,
            List.of("kind"),
            EventType.ACCESS,
            List.of("who", "action", "result"));

    public FoldedEvent {
        events = List.copyOf(events);
    }

    /**
     * Groups each event with its repetitions, and sorts the groups by the time of their last event.
     */
    public static List<FoldedEvent> of(List<NodeEvent> events) {
        Map<Object, List<NodeEvent>> groups = new LinkedHashMap<>();
        events.stream().sorted(Comparator.comparingLong(NodeEvent::timeMs)).forEach(e -> {
            Object key = key(e);
            List<NodeEvent> group =
                    Objects.requireNonNullElseGet(groups.remove(key), ArrayList::new);
            group.add(e);
            groups.put(key, group);
        });
        return groups.values().stream().map(FoldedEvent::new).toList();
    }

    private static Object key(NodeEvent e) {
        List<String> fields = REPEATING.get(e.kind());
        return fields == null
                ? List.of(e.node(), e.seq(), e.timeMs())
                : List.of(
                        e.node(),
                        e.type(),
                        e.term(),
                        fields.stream().map(name -> EventText.field(e, name)).toList());
    }

    /**
     * Returns an id for this group of events. It stays the same when new repetitions are added or
     * old ones are dropped.
     */
    public String id() {
        return key(last()).toString();
    }

    public NodeEvent last() {
        return events.getLast();
    }

    /**
     * Describes the group's last event without naming its type, as {@link EventText#of} does, and
     * adds how often the event has occurred.
     */
    public String detail() {
        return text(EventText.of(last()));
    }

    /**
     * Describes the last event as something that its node did, such as "took a snapshot up to index
     * 6", and adds how often it was repeated.
     */
    public String sentence() {
        return text(EventText.sentence(last()));
    }

    private String text(String single) {
        if (last().is(EventType.SLOW_WRITE)) {
            return slowWrites();
        }
        // Do not add a count if the event's own text already has one. A node records only some of
        // its repeated timeouts and pre-votes, and stores in each such event how many there have
        // been so far.
        boolean counted = last().times() > 1;
        return events.size() == 1 || counted
                ? single
                : single + " (" + events.size() + " times" + span() + ")";
    }

    private String slowWrites() {
        long writes = events.stream().mapToLong(SlowWriteText::count).sum();
        long worstUs = events.stream()
                .mapToLong(e -> Objects.requireNonNullElse(e.totalUs(), 0L))
                .max()
                .orElseThrow();
        return (writes == 1 ? "a slow write, " : writes + " slow writes" + span() + ", at most ")
                + Phrases.latency(worstUs) + ": "
                + SlowWriteText.cause(
                        EventText.field(last(), "step"), EventText.field(last(), "stepNode"));
    }

    private String span() {
        long ms = last().timeMs() - events.getFirst().timeMs();
        return ms < 1000 ? "" : " in " + Phrases.duration(ms - ms % 1000);
    }
}
