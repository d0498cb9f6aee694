package io.raftctl.events;

import io.raftctl.events.timeline.EventText;
import io.raftctl.events.timeline.NodeEvent;
import io.raftctl.output.Column;
import io.raftctl.output.Json;
import io.raftctl.output.Listing;
import io.raftctl.output.Text;

import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Defines the table columns and the JSON keys with which raftctl prints journal events. */
public final class EventRows {
    private static final Set<String> RESERVED_KEYS =
            Set.of("schema", "time", "node", "seq", "type", "term");

    private static final int GAP = 2;
    private static final int MIN_DETAIL_WIDTH = 30;

    /** The width of the other columns in a stream: a short node id and the longest event type. */
    private static final int STREAM_WIDTH = 41;

    private EventRows() {}

    /**
     * Returns the output layout for events. The layout truncates long details so that the table
     * fits this many columns.
     *
     * @param rows all rows of the table, or an empty list if they are not known in advance
     */
    static Listing.Shape<NodeEvent> shape(List<NodeEvent> rows, int columns) {
        int used = width(rows, EventRows::clock)
                + width(rows, NodeEvent::node)
                + width(rows, NodeEvent::type);
        int detail = Math.max(MIN_DETAIL_WIDTH, columns - (rows.isEmpty() ? STREAM_WIDTH : used));
        return new Listing.Shape<>(
                "events",
                List.of(
                        Column.narrow("TIME", EventRows::clock),
                        Column.wide("TIME", event -> Text.time(event.timeMs())),
                        Column.of("NODE", NodeEvent::node),
                        Column.wide("SEQ", NodeEvent::seq),
                        Column.wide("TERM", NodeEvent::term),
                        Column.of("TYPE", NodeEvent::type),
                        Column.narrow("DETAIL", event -> shortened(EventText.of(event), detail)),
                        Column.wide("DETAIL", EventText::of)),
                EventRows::json);
    }

    private static int width(List<NodeEvent> rows, Function<NodeEvent, String> cell) {
        return GAP
                + rows.stream()
                        .map(cell)
                        .mapToInt(String::length)
                        .reduce("NODE".length(), Math::max);
    }

    private static String clock(NodeEvent event) {
        return Text.clockWithMillis(event.timeMs(), System.currentTimeMillis());
    }

    private static String shortened(String line, int width) {
        return line.codePointCount(0, line.length()) <= width
                ? line
                : line.substring(0, line.offsetByCodePoints(0, width - 3)) + "...";
    }

    /** Writes the JSON fields of an event. */
    public static void json(Json json, NodeEvent event) {
        json.time("time", event.timeMs())
                .put("node", event.node())
                .put("seq", event.seq())
                .put("type", event.type())
                .put("term", event.term());
        event.fields().forEach((name, value) -> {
            if (RESERVED_KEYS.contains(name)) {
                return;
            }
            if (value instanceof Long number) {
                json.put(name, number);
            } else if (value instanceof Boolean flag) {
                json.put(name, flag);
            } else if (value instanceof List<?> list) {
                json.strings(name, list.stream().map(String::valueOf).toList());
            } else {
                json.put(name, value == null ? null : value.toString());
            }
        });
    }
}
