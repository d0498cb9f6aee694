package io.raftctl.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.events.timeline.EventOrder;
import io.raftctl.events.timeline.NodeEvent;
import io.raftctl.output.Listing;
import io.raftd.names.EventType;
import io.raftd.text.Spelling;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** {@code raftctl events}: merges the nodes' event journals and prints them as one timeline. */
public final class EventsCommand extends Verb implements Callable<Integer> {
    private static final int TYPES_PER_LINE = 4;

    private final JournalSourceOptions source = new JournalSourceOptions();

    private final TimeRangeOptions timeRange = new TimeRangeOptions();

    private List<String> types = List.of();

    private boolean follow;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "List what happened on all nodes",
                "Sorts the events by Raft term. Within a term, an event comes after the"
                        + " events that caused it, even if the nodes' clocks disagree."
                        + " Unrelated events are sorted by time (UTC).",
                "-o wide adds the term and shows long details in full.",
                "Reads the events of all nodes that answer, and warns about each node that"
                        + " does not answer.");
        source.describe(syntax);
        timeRange.describe(syntax);
        syntax.option("--type")
                .label("TYPE,...")
                .about("show only events of these types, such as leader_elected")
                .split(",")
                .takesAll(String.class, values -> types = values);
        syntax.option("--follow")
                .about("keep printing new events until you press Ctrl-C")
                .flag(on -> follow = on);
        syntax.examples(
                "raftctl events --since 10m",
                "raftctl events --follow --type config_changed,storage_fault",
                "raftctl events -o jsonl --since 2026-01-31T12:00:00Z",
                "raftctl events --data-dir n1/data --data-dir n2/data");
    }

    @Override
    protected boolean waitsLong() {
        return true;
    }

    @Override
    public Integer call() {
        checkOptions();
        TimeRangeOptions.Span span = timeRange.span(globals(), System.currentTimeMillis());
        Predicate<NodeEvent> shown = event ->
                span.has(event.timeMs()) && (types.isEmpty() || types.contains(event.type()));
        try (Journals journals = source.open(globals())) {
            if (follow) {
                EventStream stream = new EventStream(globals(), "--follow", source, shown);
                stream.show(EventOrder.ordered(
                        source.first(globals(), journals.next()).found()));
                stream.follow(journals);
            }
            List<NodeEvent> found = source.first(globals(), journals.next()).found();
            List<NodeEvent> rows =
                    EventOrder.ordered(found).stream().filter(shown).toList();
            Listing<NodeEvent> listing = globals().output().listing(EventRows.shape(rows));
            listing.add(rows);
            listing.end();
            return 0;
        }
    }

    private void checkOptions() {
        types = types.stream().map(EventsCommand::type).toList();
        if (follow && (timeRange.hasEnd() || source.isStored())) {
            throw Failure.usage("--follow cannot be used with "
                            + (timeRange.hasEnd() ? "--until" : "--data-dir"))
                    .withNext("omit --follow");
        }
    }

    /**
     * Returns the event type that the user typed. Ignores letter case, and accepts a hyphen in
     * place of an underscore.
     */
    private static String type(String typed) {
        List<String> known = EventType.words().stream().sorted().toList();
        String type = typed.strip().toLowerCase(Locale.ROOT).replace('-', '_');
        if (known.contains(type)) {
            return type;
        }
        List<String> similar = known.stream()
                .filter(name -> type.length() > 2 && name.contains(type))
                .toList();
        String guess =
                similar.isEmpty() ? Spelling.closest(type, known) : String.join(",", similar);
        Failure failure = Failure.usage("no event type '" + typed + "'");
        if (guess != null) {
            throw failure.withNext("--type " + guess);
        }
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < known.size(); i += TYPES_PER_LINE) {
            lines.add(String.join(
                    "  ", known.subList(i, Math.min(known.size(), i + TYPES_PER_LINE))));
        }
        throw failure.withDetails(lines).withNext("use one of these types, or omit --type");
    }
}
