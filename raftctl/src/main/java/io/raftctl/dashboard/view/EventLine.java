package io.raftctl.dashboard.view;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.timeline.EventText;
import io.raftctl.cluster.timeline.FoldedEvent;
import io.raftctl.cluster.timeline.HealedSplit;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.LogPlace;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of the dashboard's events.
 *
 * @param split the healing that the row stands for, or null
 */
record EventLine(FoldedEvent folded, @Nullable HealedSplit split) implements ViewItem {
    /** Returns a row for each healed split and for the other events, oldest first. */
    static List<EventLine> of(List<NodeEvent> events, List<HealedSplit> splits) {
        List<NodeEvent> others = events.stream()
                .filter(e -> !e.is(EventType.EVENTS_COPIED))
                .filter(e -> splits.stream().noneMatch(split -> split.includes(e)))
                .toList();
        List<EventLine> lines = new ArrayList<>();
        FoldedEvent.of(others).forEach(folded -> lines.add(new EventLine(folded, null)));
        for (HealedSplit split : splits) {
            lines.add(new EventLine(new FoldedEvent(List.of(split.rejoined())), split));
        }
        lines.sort(Comparator.comparingLong(line -> line.event().timeMs()));
        return lines;
    }

    String type() {
        return split == null ? event().type() : "split healed";
    }

    String detail() {
        return split == null ? folded.detail() : split.detail();
    }

    String sentence() {
        return split == null ? folded.sentence() : type() + ": " + detail();
    }

    NodeEvent event() {
        return folded.last();
    }

    CellStyle style() {
        if (split != null) {
            return CellStyle.GOOD;
        }
        return switch (event().kind()) {
            case DIVERGED, ENTRIES_LOST, STORAGE_FAULT -> CellStyle.BAD;
            case ELECTION_TIMEOUT,
                    STEPPED_DOWN,
                    QUORUM_LOST,
                    TRANSFER_FAILED,
                    LOG_TRUNCATED,
                    FAULT_INJECTED,
                    SLOW_WRITE,
                    EVENTS_DROPPED,
                    REMOVED -> CellStyle.WARNING;
            case LEADER_ELECTED -> CellStyle.LEADER;
            case QUORUM_REGAINED, STORAGE_RECOVERED -> CellStyle.GOOD;
            case QUORUM_CHANGED -> event().commits() ? CellStyle.PLAIN : CellStyle.BAD;
            default -> CellStyle.PLAIN;
        };
    }

    @Override
    public String key() {
        return folded.id();
    }

    @Override
    public String node() {
        return event().node();
    }

    @Override
    public LogPlace place(DashboardState state) {
        return state.placeOf(event().node(), event().timeMs());
    }

    @Override
    public String text() {
        return String.join(
                " ", event().node(), type(), "term " + event().term(), detail(), sentence());
    }

    @Override
    public Details details() {
        Details.Builder all = new Details.Builder("Event " + type())
                .put("time", Text.time(event().timeMs()))
                .put("node", event().node())
                .put("seq", event().seq())
                .put("term", event().term())
                .put("detail", split == null ? EventText.of(event()) : detail());
        if (split != null) {
            split.repairs().forEach(e -> all.put(e.node(), EventText.sentence(e)));
        }
        if (folded.events().size() > 1) {
            all.put(
                    "repeats",
                    folded.events().size() + " events since "
                            + Text.time(folded.events().getFirst().timeMs()));
        }
        event().fields()
                .forEach((name, value) -> all.put(
                        name,
                        value instanceof List<?> ? String.join(", ", event().texts(name)) : value));
        return all.build();
    }
}
