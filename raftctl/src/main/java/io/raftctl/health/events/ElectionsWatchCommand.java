package io.raftctl.health.events;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.timeline.ElectionNarrator;
import io.raftctl.cluster.timeline.EventOrder;
import io.raftctl.cluster.timeline.ReorderBuffer;
import io.raftd.text.Step;
import io.raftd.text.TerminalText;

import java.util.List;

/** {@code raftctl elections watch}: prints election events as they happen, until interrupted. */
final class ElectionsWatchCommand extends Verb {
    private final TimeRangeOptions timeRange = new TimeRangeOptions(syntax);
    private final JournalSourceOptions source = new JournalSourceOptions(syntax);

    ElectionsWatchCommand() {
        super(Effect.READS_CLUSTER, """
                Follow elections live
                Reports each election as it happens, until you press Ctrl-C: who asks for votes, who
                wins and why. If an election fails, the report shows each voter's answer and how
                many votes were needed. -o jsonl prints the underlying events instead of the report.
                With --since, the command first prints the elections since that time.
                To look at a past period or at a stopped node, use raftctl elections history.
                $ raftctl elections watch
                $ raftctl elections watch --since 5m -o jsonl
                """);
        syntax.redescribe("--until", "works only with raftctl elections history");
        syntax.redescribe("--data-dir", "works only with raftctl elections history");
    }

    @Override
    protected boolean waitsLong() {
        return true;
    }

    @Override
    protected void run() {
        if (timeRange.hasEnd() || source.isStored()) {
            String option = timeRange.hasEnd() ? "--until" : "--data-dir";
            throw Failure.usage("elections watch cannot be used with " + option)
                    .withNext(Step.of("use " + option + " with").command("elections", "history"));
        }
        TimeRangeOptions.Span span = timeRange.span(globals(), System.currentTimeMillis());
        if (globals().format().isJson()) {
            printEvents(span);
        } else {
            narrate(span);
        }
    }

    private void printEvents(TimeRangeOptions.Span span) {
        EventStream stream = new EventStream(
                globals(),
                "elections watch",
                source,
                event -> span.has(event.timeMs()) && event.kind().concernsElections());
        try (RemoteJournals journals = JournalSourceOptions.following(globals())) {
            Journals.Batch first = source.first(
                    globals(), timeRange.hasBeginning() ? journals.next() : journals.skip());
            stream.begin(first, EventOrder.ordered(first.found()));
            stream.follow(journals);
        }
    }

    /** Reads the past even without --since, because it names the voters and the former leader. */
    private void narrate(TimeRangeOptions.Span span) {
        ElectionNarrator narrator = new ElectionNarrator();
        ReorderBuffer buffer = new ReorderBuffer();
        try (RemoteJournals journals = JournalSourceOptions.following(globals())) {
            Journals.Batch first = source.first(globals(), journals.next());
            List<ElectionNarrator.Passage> past =
                    narrator.next(EventOrder.ordered(first.found()), first::hasRead);
            if (timeRange.hasBeginning()) {
                print(past, span);
            }
            while (true) {
                globals().pause(JournalSourceOptions.INTERVAL);
                Journals.Batch batch = source.warn(globals(), journals.next());
                print(narrator.next(buffer.next(batch.found()), batch::hasRead), span);
            }
        }
    }

    private void print(List<ElectionNarrator.Passage> passages, TimeRangeOptions.Span span) {
        for (ElectionNarrator.Passage passage : passages) {
            if (span.has(passage.timeMs())) {
                String time = Text.clockWithMillis(passage.timeMs(), System.currentTimeMillis());
                print(time + "  " + passage.sentence());
                passage.details().forEach(line -> print(" ".repeat(time.length() + 4) + line));
            }
        }
    }

    private void print(String line) {
        globals().output().write(TerminalText.escape(line) + "\n");
    }
}
