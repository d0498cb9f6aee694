package io.raftctl.health.events;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.NodeArgument;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.timeline.EventOrder;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftd.names.EventType;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** {@code raftctl events}: merges the nodes' event journals and prints them as one timeline. */
public final class EventsCommand extends Verb {
    private static final int TYPES_PER_LINE = 4;

    private final NodeArgument node = new NodeArgument(syntax, "all");
    private final JournalSourceOptions source = new JournalSourceOptions(syntax);
    private final Value<Integer> last =
            SharedOptions.last(syntax, "show only the newest N events").orElse(Integer.MAX_VALUE);
    private final TimeRangeOptions timeRange = new TimeRangeOptions(syntax);
    private final Value<List<String>> typed =
            syntax.text("--type TYPE,...", """
            show only events of these types, such as leader_elected
            """).commaSeparated().repeatable();
    private final Flag follow =
            SharedOptions.follow(syntax, "keep printing new events until you press Ctrl-C");

    private List<String> types = List.of();

    public EventsCommand() {
        super(Effect.READS_CLUSTER, """
                List what happened on all nodes
                Sorts the events by the cluster's Raft term. Within a term, an event comes after
                the events that caused it, even if the nodes' clocks disagree. Unrelated events are
                sorted by time (UTC).
                -o wide adds the term and shows long details in full.
                Reads the events of all nodes that answer, and warns about each node that does not
                answer.
                $ raftctl events --since 10m
                $ raftctl events --follow --type config_changed,storage_fault
                $ raftctl events -o jsonl --since 2026-01-31T12:00:00Z
                $ raftctl events --data-dir n1/data --data-dir n2/data
                """);
    }

    @Override
    protected boolean waitsLong() {
        return true;
    }

    @Override
    protected void run() {
        checkOptions();
        TimeRangeOptions.Span span = timeRange.span(globals(), System.currentTimeMillis());
        try (Journals journals = follow.isSet()
                ? JournalSourceOptions.following(globals())
                : source.open(globals())) {
            Journals.Batch first = source.first(globals(), journals.next());
            List<NodeEvent> found = first.found();
            String id = nodeAmong(found);
            Predicate<NodeEvent> shown = event -> span.has(event.timeMs())
                    && (id == null || id.equals(event.node()))
                    && (types.isEmpty()
                            ? !event.is(EventType.EVENTS_COPIED)
                            : types.contains(event.type()));
            List<NodeEvent> all =
                    EventOrder.ordered(found).stream().filter(shown).toList();
            List<NodeEvent> rows = all.subList(Math.max(0, all.size() - last.get()), all.size());
            if (follow.isSet()) {
                EventStream stream = new EventStream(globals(), "--follow", source, shown);
                stream.begin(first, rows);
                stream.follow(journals);
            }
            Listing<NodeEvent> listing = EventRows.listing(globals());
            listing.add(rows);
            listing.end();
        }
    }

    /** Returns the id of the node that the user has named, or null. */
    private @Nullable String nodeAmong(List<NodeEvent> events) {
        String name = node.name();
        if (name != null && name.contains(":") && !source.isStored()) {
            try (ClusterProbe probe = new ClusterProbe(globals())) {
                return Objects.requireNonNull(probe.ask(name).status()).getNode();
            }
        }
        List<String> ids =
                events.stream().map(NodeEvent::node).distinct().sorted().toList();
        if (name == null || ids.contains(name)) {
            return name;
        }
        throw new Failure(ErrorCode.NOT_FOUND, "found no events from a node named '" + name + "'")
                .withNext(
                        "use the id " + Phrases.or(ids), "for a stopped node, use --data-dir DIR");
    }

    private void checkOptions() {
        if (follow.isSet() && globals().format() == OutputFormat.JSON) {
            throw Failure.usage("--follow cannot be used with -o json").withNext("-o jsonl");
        }
        types = typed.get().stream().map(EventsCommand::type).toList();
        if (follow.isSet() && (timeRange.hasEnd() || source.isStored())) {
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
        Failure failure = Failure.usage("unknown event type '" + typed + "'");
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
