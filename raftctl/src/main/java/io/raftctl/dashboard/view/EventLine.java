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
 * A row in the dashboard's Events or Elections view. Most rows show an event that a node recorded.
 * The other rows show the explanation of a leader change, which may be wrapped over several rows.
 *
 * @param timeMs the time in ms since the epoch, or null if the row continues an explanation
 * @param type the event type, or empty for an explanation
 * @param words the text in this row
 * @param fullText the whole, unwrapped text. The view's filter searches this text.
 * @param all builds the content of the details popup on demand
 */
record EventLine(
        String key,
        @Nullable Long timeMs,
        String node,
        long term,
        String type,
        String words,
        String fullText,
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

    /** Creates the row for an event. */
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

    CellStyle style() {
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
        return String.join(" ", node, type, "term " + term, fullText);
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

    /**
     * Creates the row for one line of a wrapped explanation. {@code number} counts the lines from
     * 0. Only the first line shows the time.
     */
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
