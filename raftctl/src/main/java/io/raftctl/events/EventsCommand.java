package io.raftctl.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.events.timeline.EventOrder;
import io.raftctl.events.timeline.EventTypes;
import io.raftctl.events.timeline.NodeEvent;
import io.raftctl.output.Listing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** {@code raftctl events}: merges the nodes' event journals and prints them as one timeline. */
public final class EventsCommand extends Verb implements Callable<Integer> {
    private final JournalSourceOptions source = new JournalSourceOptions();

    private final TimeRangeOptions timeRange = new TimeRangeOptions();

    private List<String> types = List.of();

    private boolean follow;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Shows what the nodes' journals tell, as one timeline.",
                "It is ordered by term, then by what led to what, then by time (UTC).",
                "Journals that could not be read are named on standard error.");
        source.describe(syntax);
        timeRange.describe(syntax);
        syntax.option("--type")
                .label("T,...")
                .about("only events of these types, such as leader_elected")
                .split(",")
                .takesAll(String.class, values -> types = values);
        syntax.option("--follow")
                .about("go on with what happens until interrupted")
                .flag(on -> follow = on);
        syntax.examples(
                "raftctl events --since 10m",
                "raftctl events --follow --type config_changed,storage_fault",
                "raftctl events -o jsonl --since 2026-01-31T12:00:00Z",
                "raftctl events --data-dir n1/data --data-dir n2/data");
    }

    @Override
    public Integer call() {
        checkOptions();
        TimeRangeOptions.Span span = timeRange.span(System.currentTimeMillis());
        Predicate<NodeEvent> shown = event ->
                span.has(event.timeMs()) && (types.isEmpty() || types.contains(event.type()));
        try (Journals journals = source.open(globals())) {
            if (follow) {
                EventStream stream = new EventStream(globals(), source, shown);
                stream.show(EventOrder.ordered(
                        source.first(globals(), journals.next()).found()));
                stream.follow(journals);
            }
            List<NodeEvent> found = source.first(globals(), journals.next()).found();
            Listing<NodeEvent> listing = globals().output().listing(EventRows.shape());
            listing.add(EventOrder.ordered(found).stream().filter(shown).toList());
            listing.end();
            return 0;
        }
    }

    private void checkOptions() {
        List<String> known = new ArrayList<>(EventTypes.ELECTIONS);
        known.addAll(EventTypes.OTHERS);
        for (String type : types) {
            if (!known.contains(type)) {
                throw Failure.usage("--type '" + type + "' is none of " + String.join(", ", known));
            }
        }
        if (follow && (timeRange.hasEnd() || source.isStored())) {
            throw Failure.usage("--follow and --until or --data-dir exclude each other");
        }
    }
}
