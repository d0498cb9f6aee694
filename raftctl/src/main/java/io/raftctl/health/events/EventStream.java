package io.raftctl.health.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cluster.timeline.CollectedEvents.Unread;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.timeline.ReorderBuffer;
import io.raftd.names.EventType;
import io.raftd.text.NameColumn;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Polls the event journals of running nodes and prints new events in order, until interrupted. */
final class EventStream {
    private final Globals globals;
    private final JournalSourceOptions source;
    private final Predicate<NodeEvent> shown;
    private final Listing<NodeEvent> listing;

    /** Creates a stream. Error messages call it by {@code name}, such as "--follow". */
    EventStream(
            Globals globals, String name, JournalSourceOptions source, Predicate<NodeEvent> shown) {
        if (globals.format() == OutputFormat.JSON) {
            throw Failure.usage(name + " cannot be used with -o json").withNext("-o jsonl");
        }
        this.globals = globals;
        this.source = source;
        this.shown = shown;
        this.listing = EventRows.listing(globals);
    }

    /** Prints the past events, in columns that are wide enough for all nodes and types. */
    void begin(Journals.Batch first, List<NodeEvent> ordered) {
        Stream<String> unread = first.unread().stream().map(Unread::node);
        listing.reserve("NODE", NameColumn.of(Stream.concat(first.read().stream(), unread)));
        listing.reserve("TYPE", NameColumn.of(EventType.words().stream()));
        show(ordered);
    }

    private void show(List<NodeEvent> ordered) {
        List<NodeEvent> rows = ordered.stream().filter(shown).toList();
        if (!rows.isEmpty()) {
            listing.add(rows);
        }
    }

    void follow(Journals journals) {
        ReorderBuffer buffer = new ReorderBuffer();
        while (true) {
            globals.pause(JournalSourceOptions.INTERVAL);
            Journals.Batch batch = source.warn(globals, journals.next());
            show(buffer.next(batch.found()));
        }
    }
}
