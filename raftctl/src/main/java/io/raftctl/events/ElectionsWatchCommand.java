package io.raftctl.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.events.timeline.EventOrder;
import io.raftctl.events.timeline.EventTypes;
import java.util.concurrent.Callable;

/** {@code raftctl elections watch}: prints election events as they happen, until interrupted. */
final class ElectionsWatchCommand extends Verb implements Callable<Integer> {
    private final JournalSourceOptions source = new JournalSourceOptions();

    private final TimeRangeOptions timeRange = new TimeRangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Follow elections live",
                "Prints timeouts, votes and new leaders as they happen, until you press Ctrl-C.",
                "With --since, it first prints the election events since that time.",
                "To look at a past period or at a stopped node, use raftctl elections"
                        + " history.");
        source.describe(syntax);
        timeRange.describe(syntax);
        syntax.redescribe("--until", "works only with raftctl elections history");
        syntax.redescribe("--data-dir", "works only with raftctl elections history");
        syntax.examples("raftctl elections watch", "raftctl elections watch --since 5m -o jsonl");
    }

    @Override
    protected boolean waitsLong() {
        return true;
    }

    @Override
    public Integer call() {
        if (timeRange.hasEnd() || source.isStored()) {
            String option = timeRange.hasEnd() ? "--until" : "--data-dir";
            throw Failure.usage("elections watch cannot be used with " + option)
                    .withNext("use " + option + " with raftctl elections history");
        }
        TimeRangeOptions.Span span = timeRange.span(System.currentTimeMillis());
        EventStream stream = new EventStream(
                globals(),
                "elections watch",
                source,
                event -> span.has(event.timeMs()) && EventTypes.ELECTIONS.contains(event.type()));
        try (RemoteJournals journals = JournalSourceOptions.running(globals())) {
            if (timeRange.hasBeginning()) {
                stream.show(EventOrder.ordered(
                        source.first(globals(), journals.next()).found()));
            } else {
                source.first(globals(), journals.skip());
            }
            stream.follow(journals);
        }
        return 0;
    }
}
