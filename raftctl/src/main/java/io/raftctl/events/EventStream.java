package io.raftctl.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.events.timeline.NodeEvent;
import io.raftctl.events.timeline.ReorderBuffer;
import io.raftctl.output.Listing;
import io.raftctl.output.OutputFormat;

import java.util.List;
import java.util.function.Predicate;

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
        this.listing = globals.output()
                .listing(EventRows.shape(List.of(), globals.console().columns()));
    }

    void show(List<NodeEvent> ordered) {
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
