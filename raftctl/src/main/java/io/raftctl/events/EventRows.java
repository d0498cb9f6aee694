package io.raftctl.events;

import io.raftctl.events.timeline.EventText;
import io.raftctl.events.timeline.NodeEvent;
import io.raftctl.output.Column;
import io.raftctl.output.Json;
import io.raftctl.output.Listing;
import io.raftctl.output.Text;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** Defines the table columns and the JSON keys with which raftctl prints journal events. */
final class EventRows {
    private static final Set<String> RESERVED_KEYS =
            Set.of("schema", "time", "node", "seq", "type", "term");

    /**
     * Long text in the DETAIL column is cut to this length. A row then fits in 80 characters if its
     * node id and term are short.
     */
    private static final int DETAIL_LENGTH = 30;

    private EventRows() {}

    static Listing.Shape<NodeEvent> shape() {
        String today = today();
        return new Listing.Shape<>(
                "events",
                List.of(
                        Column.narrow("TIME", event -> clock(event.timeMs(), today)),
                        Column.wide("TIME", event -> Text.time(event.timeMs())),
                        Column.of("NODE", NodeEvent::node),
                        Column.wide("SEQ", NodeEvent::seq),
                        Column.of("TERM", NodeEvent::term),
                        Column.of("TYPE", NodeEvent::type),
                        Column.narrow("DETAIL", event -> shortened(words(event))),
                        Column.wide("DETAIL", EventRows::words)),
                EventRows::json);
    }

    /** Returns today's date in UTC. */
    static String today() {
        return Text.time(System.currentTimeMillis()).substring(0, 10);
    }

    /**
     * Formats a UTC time as {@code 20:36:31.903} for today, or {@code 11-28 20:36:31} for other
     * days.
     */
    static String clock(long epochMs, String today) {
        String time = Text.time(epochMs);
        return time.startsWith(today)
                ? time.substring(11, 23)
                : time.substring(5, 10) + " " + time.substring(11, 19);
    }

    private static String words(NodeEvent event) {
        return Text.printable(EventText.of(event).getBytes(StandardCharsets.UTF_8));
    }

    private static String shortened(String line) {
        return line.codePointCount(0, line.length()) <= DETAIL_LENGTH + 3
                ? line
                : line.substring(0, line.offsetByCodePoints(0, DETAIL_LENGTH)) + "...";
    }

    private static void json(Json json, NodeEvent event) {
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
