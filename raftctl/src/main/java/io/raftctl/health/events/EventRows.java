package io.raftctl.health.events;

import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.timeline.EventText;
import io.raftctl.cluster.timeline.NodeEvent;

import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Defines the table columns and the JSON keys with which raftctl prints journal events. */
public final class EventRows {
    private static final Set<String> RESERVED_KEYS =
            Set.of("schema", "time", "node", "seq", "type", "term");

    private static final Listing.Shape<NodeEvent> SHAPE = new Listing.Shape<>(
            "events",
            List.of(
                    Column.narrow("TIME", EventRows::clock),
                    Column.wide("TIME", event -> Text.time(event.timeMs())),
                    Column.of("NODE", NodeEvent::node),
                    Column.wide("SEQ", NodeEvent::seq),
                    Column.wide("TERM", NodeEvent::term),
                    Column.of("TYPE", NodeEvent::type),
                    Column.of("DETAIL", EventText::of)),
            EventRows::json);

    private EventRows() {}

    /** Returns a listing that cuts long details, so that its table fits the terminal. */
    static Listing<NodeEvent> listing(Globals globals) {
        Listing<NodeEvent> listing = globals.output().listing(SHAPE);
        if (globals.format() == OutputFormat.TABLE) {
            int columns = globals.console().columns();
            listing.cutTo(event -> columns);
        }
        return listing;
    }

    private static String clock(NodeEvent event) {
        return Text.clockWithMillis(event.timeMs(), System.currentTimeMillis());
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
            switch (value) {
                case Long number -> json.put(name, number);
                case Boolean flag -> json.put(name, flag);
                case List<?> list ->
                    json.strings(name, list.stream().map(String::valueOf).toList());
                case null, default -> json.put(name, Objects.toString(value, null));
            }
        });
    }
}
