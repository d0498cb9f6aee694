package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.events.timeline.EventText;
import io.raftctl.events.timeline.LeaderChange;
import io.raftctl.events.timeline.NodeEvent;
import io.raftctl.output.Text;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A line that tells of an event, or of a change of leadership that events amount to.
 *
 * @param timeMs since 1970; null in a line that goes on with the one before
 * @param said all that the line, or those that belong together, say
 * @param all made only for the one that is looked at
 */
record EventLine(
        String key,
        @Nullable Long timeMs,
        String node,
        long term,
        String type,
        String words,
        String said,
        Supplier<Details> all)
        implements ViewItem {
    private static final List<String> FAILURES = List.of(
            "election_timeout",
            "stepped_down",
            "quorum_lost",
            "transfer_failed",
            "log_truncated",
            "storage_fault",
            "fault_injected",
            "events_dropped",
            "removed");
    private static final List<String> SUCCESSES =
            List.of("leader_elected", "quorum_regained", "storage_recovered");

    /** An event. */
    static EventLine of(NodeEvent e) {
        String words = EventText.of(e);
        return new EventLine(
                e.node() + "/" + e.seq(),
                e.timeMs(),
                e.node(),
                e.term(),
                e.type(),
                words,
                words,
                () -> details(e, words));
    }

    CellStyle tone() {
        if (type.isEmpty()) {
            return CellStyle.STRONG;
        }
        if (FAILURES.contains(type)) {
            return CellStyle.WARNING;
        }
        return SUCCESSES.contains(type) ? CellStyle.GOOD : CellStyle.PLAIN;
    }

    @Override
    public String text() {
        return String.join(" ", node, type, "term " + term, said);
    }

    @Override
    public Details details() {
        return all.get();
    }

    private static Details details(NodeEvent e, String words) {
        Details.Builder all = new Details.Builder("Event " + e.type())
                .put("time", Text.time(e.timeMs()))
                .put("node", e.node())
                .put("seq", e.seq())
                .put("term", e.term())
                .put("says", words);
        e.fields()
                .forEach((name, value) -> all.put(
                        name, value instanceof List<?> ? String.join(" ", e.texts(name)) : value));
        return all.build();
    }

    /** One line of those that tell of a change; the first has its time. */
    static EventLine of(LeaderChange change, int number, String part) {
        return new EventLine(
                "term " + change.term() + "/" + number,
                number == 0 ? (Long) change.timeMs() : null,
                change.leader(),
                change.term(),
                "",
                part,
                change.sentence(),
                () -> details(change));
    }

    private static Details details(LeaderChange change) {
        Details.Builder all = new Details.Builder("Leader of term " + change.term())
                .put("time", Text.time(change.timeMs()))
                .put("leader", change.leader())
                .put("term", change.term())
                .put("votes of", String.join(" ", change.votes()));
        change.refusals().forEach(r -> all.put("refused by", r.voter() + ": " + r.reason()));
        return all.put("cause", ShortText.name(change.cause()))
                .put("election", change.electionMs() == null ? null : change.electionMs() + "ms")
                .put("in words", change.sentence())
                .build();
    }
}
