package io.raftctl.health.inspect;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.NodeArgument;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.NodeMessage;
import io.raftctl.health.events.TimeRangeOptions;
import io.raftd.protocol.wire.Response;
import io.raftd.text.NameColumn;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code raftctl member messages} prints what the nodes write to their own logs. */
public final class MemberMessagesCommand extends Verb {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** How long a node that hangs holds up the others' messages, unless --timeout is given. */
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);

    private static final Listing.Shape<NodeMessage> JSON =
            new Listing.Shape<>("messages", List.of(), (json, message) -> message.json(json));

    private final NodeArgument node = new NodeArgument(syntax, "all");
    private final Value<MessageLevel> level = syntax.option(
                    "--level LEVEL", MessageLevel.class, MessageLevel::parse, """
            show messages of this level or higher: error, warn, info (default) or debug
            """)
            .orElse(MessageLevel.INFO);
    private final Value<Integer> last =
            SharedOptions.last(syntax, "show only the newest N messages").orElse(Integer.MAX_VALUE);
    private final TimeRangeOptions timeRange = new TimeRangeOptions(syntax);
    private final Flag follow =
            SharedOptions.follow(syntax, "keep printing new messages until you press Ctrl-C");
    private NameColumn names = new NameColumn(0);

    public MemberMessagesCommand() {
        super(Effect.READS_CLUSTER, """
                Show the nodes' log messages
                These are the lines that raftd writes to stderr or to its --log-file. The lines of
                all nodes are merged in timestamp order (UTC). Needs the admin role, but no quorum.
                While a node runs, it keeps its newest 256 KiB of messages in memory. It also keeps
                256 KiB of debug messages, regardless of its --log-level. The command warns you if
                some of the requested messages are no longer available.
                $ raftctl member messages n2 --last 20
                $ raftctl member messages --level warn --since 1h
                $ raftctl member messages --follow --level debug -o jsonl
                """);
    }

    @Override
    protected boolean waitsLong() {
        return true;
    }

    @Override
    protected void run() {
        checkOptions();
        TimeRangeOptions.Span span =
                timeRange.span(globals(), globals().machine().currentTimeMillis());
        MessageCursors cursors = new MessageCursors(level.get());
        Listing<NodeMessage> listing = globals().output().listing(JSON);
        try (AskedNodes nodes =
                new AskedNodes(globals(), node.name(), "messages", follow.isSet())) {
            Map<String, Response> first = nodes.first(cursors.request());
            names = NameColumn.of(Stream.concat(first.keySet().stream(), nodes.missing().stream()));
            if (timeRange.hasBeginning()) {
                nodes.startedMs().forEach((id, startedMs) -> warnIfCutOff(id, startedMs, span));
            }
            print(cursors.take(first), span, last.get(), listing);
            while (follow.isSet()) {
                globals().pause(INTERVAL);
                Map<String, Response> news =
                        nodes.again(cursors.request(), globals().timeout(POLL_TIMEOUT));
                print(cursors.take(news), span, Integer.MAX_VALUE, listing);
            }
            if (globals().format().isJson()) {
                listing.end(json -> json.strings("missingNodes", nodes.missing()));
            }
        }
    }

    private void checkOptions() {
        if (follow.isSet() && globals().format() == OutputFormat.JSON) {
            throw Failure.usage("--follow cannot be used with -o json").withNext("-o jsonl");
        }
        if (follow.isSet() && timeRange.hasEnd()) {
            throw Failure.usage("--follow cannot be used with --until").withNext("omit --follow");
        }
    }

    private void warnIfCutOff(String id, long startedMs, TimeRangeOptions.Span span) {
        if (startedMs > span.from()) {
            String time = Text.clock(startedMs, globals().machine().currentTimeMillis());
            globals()
                    .warn(id + " started at " + time
                            + "; earlier messages are only in its log file or journald");
        }
    }

    private void print(
            MessageCursors.Batch batch,
            TimeRangeOptions.Span span,
            int limit,
            Listing<NodeMessage> listing) {
        List<NodeMessage> all = batch.messages().stream()
                .filter(message -> span.has(message.timeMs()))
                .toList();
        List<NodeMessage> shown = all.subList(Math.max(0, all.size() - limit), all.size());
        long nowMs = globals().machine().currentTimeMillis();
        long wantedFromMs = shown.size() < limit
                ? span.from()
                : shown.isEmpty() ? Long.MAX_VALUE : shown.getFirst().timeMs();
        batch.restarted()
                .forEach(id -> globals()
                        .warn(id + " has restarted; messages from just before the restart"
                                + " may be missing"));
        batch.droppedUntilMs().forEach((id, untilMs) -> {
            if (untilMs >= wantedFromMs) {
                globals()
                        .warn("some messages are missing: " + id + " has dropped those that it"
                                + " logged up to " + Text.clockWithMillis(untilMs, nowMs));
            }
        });
        if (globals().format().isJson()) {
            listing.add(shown);
            return;
        }

        for (NodeMessage message : shown) {
            String time = globals().format() == OutputFormat.WIDE
                    ? Text.time(message.timeMs())
                    : Text.clockWithMillis(message.timeMs(), nowMs);

            globals().output().write(message.text(time + " " + names.pad(message.node())));
        }
        globals().output().flush();
    }
}
