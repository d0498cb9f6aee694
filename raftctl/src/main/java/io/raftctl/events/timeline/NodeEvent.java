package io.raftctl.events.timeline;

import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event from a node's journal, such as a vote, a restart or a snapshot.
 *
 * @param timeMs the time in ms since the epoch, from the node's own clock
 * @param seq the sequence number within the node's journal
 * @param term the Raft term that the event belongs to
 * @param fields the type-specific fields, in order. A value is a String, a Long, a Boolean, a list
 *     of strings or null.
 */
public record NodeEvent(
        long timeMs,
        String node,
        long seq,
        String type,
        long term,
        Map<String, @Nullable Object> fields) {
    public NodeEvent {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    public EventType kind() {
        return EventType.of(type);
    }

    public boolean is(EventType other) {
        return other.is(type);
    }

    /** Returns whether the event helps to explain who led and why. */
    public boolean explainsElections() {
        return kind().concernsElections()
                || is(EventType.ELECTION_LEARNED)
                || is(EventType.CONFIG_CHANGED)
                || is(EventType.QUORUM_CHANGED)
                || is(EventType.PAUSED)
                || is(EventType.CLOCK_JUMPED);
    }

    /** Returns a text field, or null if the field is absent or has another type. */
    public @Nullable String text(String field) {
        return fields.get(field) instanceof String text ? text : null;
    }

    public @Nullable Long number(String field) {
        return fields.get(field) instanceof Long number ? number : null;
    }

    long numberOr(String field, long absent) {
        return fields.get(field) instanceof Long number ? number : absent;
    }

    /** Returns this event with the time of another clock. */
    NodeEvent at(long otherMs) {
        return otherMs == timeMs ? this : new NodeEvent(otherMs, node, seq, type, term, fields);
    }

    /** Returns true if the field is present and true. */
    public boolean flag(String field) {
        return Boolean.TRUE.equals(fields.get(field));
    }

    /** Returns true if the field equals {@code text}. */
    public boolean says(String field, String text) {
        return text.equals(fields.get(field));
    }

    /** Returns a list field, or an empty list if the field is absent. */
    public List<String> texts(String field) {
        List<String> texts = new ArrayList<>();
        if (fields.get(field) instanceof List<?> list) {
            list.forEach(text -> texts.add(String.valueOf(text)));
        }
        return texts;
    }
}
