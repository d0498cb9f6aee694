package io.raftctl.events;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.events.timeline.ElectionHistory;
import io.raftctl.events.timeline.LeaderChange;
import io.raftctl.output.Json;
import io.raftctl.output.Listing;
import io.raftctl.output.OutputFormat;
import io.raftctl.output.Text;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * {@code raftctl elections history}: reads the nodes' event journals and explains each leader
 * change in one sentence.
 */
final class ElectionsHistoryCommand extends Verb implements Callable<Integer> {
    private static final int WIDTH = 80;

    private static final Listing.Shape<LeaderChange> SHAPE =
            new Listing.Shape<>("changes", List.of(), ElectionsHistoryCommand::json);

    private final JournalSourceOptions source = new JournalSourceOptions();

    private final TimeRangeOptions timeRange = new TimeRangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Explains each change of leadership in a sentence, oldest first (UTC).",
                "It rests on the journals of all nodes that answer, or on those in --data-dir.",
                "Journals that could not be read are named on standard error.");
        source.describe(syntax);
        timeRange.describe(syntax);
        syntax.examples(
                "raftctl elections history",
                "raftctl elections history --since 1h -o jsonl",
                "raftctl elections history --data-dir n1/data --data-dir n2/data");
    }

    @Override
    public Integer call() {
        TimeRangeOptions.Span span = timeRange.span(System.currentTimeMillis());
        try (Journals journals = source.open(globals())) {
            List<LeaderChange> changes =
                    ElectionHistory.of(source.first(globals(), journals.next()).found()).stream()
                            .filter(change -> span.has(change.timeMs()))
                            .toList();
            if (globals().format().isJson()) {
                Listing<LeaderChange> listing = globals().output().listing(SHAPE);
                listing.add(changes);
                listing.end();
            } else {
                String today = EventRows.today();
                changes.forEach(change -> globals().output().write(text(change, today)));
                globals().output().flush();
                if (changes.isEmpty()) {
                    globals().say("no change of leadership is recorded");
                }
            }
            return 0;
        }
    }

    private static void json(Json json, LeaderChange change) {
        json.time("time", change.timeMs())
                .put("term", change.term())
                .put("leader", change.leader())
                .strings("votes", change.votes())
                .array(
                        "refusals",
                        change.refusals(),
                        (entry, refusal) ->
                                entry.put("voter", refusal.voter()).put("reason", refusal.reason()))
                .put("cause", change.cause().name().toLowerCase(Locale.ROOT))
                .put("electionMs", change.electionMs())
                .put("sentence", change.sentence());
    }

    private String text(LeaderChange change, String today) {
        String sentence = Text.printable(change.sentence().getBytes(StandardCharsets.UTF_8));
        return globals().format() == OutputFormat.WIDE
                ? Text.time(change.timeMs()) + "  " + sentence + "\n"
                : wrapped(EventRows.clock(change.timeMs(), today) + "  ", sentence);
    }

    /** Wraps a sentence with a hanging indent. The first line starts with {@code head}. */
    private static String wrapped(String head, String sentence) {
        String indent = " ".repeat(head.length());
        StringBuilder text = new StringBuilder();
        StringBuilder line = new StringBuilder(head);
        for (String word : sentence.split(" ", -1)) {
            if (line.length() > indent.length() && line.length() + 1 + word.length() > WIDTH) {
                text.append(line).append('\n');
                line = new StringBuilder(indent);
            }
            line.append(line.length() > indent.length() ? " " : "").append(word);
        }
        return text.append(line).append('\n').toString();
    }
}
