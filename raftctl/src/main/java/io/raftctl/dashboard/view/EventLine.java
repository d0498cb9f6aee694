package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.events.timeline.EventText;
import io.raftctl.events.timeline.FoldedEvent;
import io.raftctl.events.timeline.NodeEvent;
import io.raftctl.output.Text;
import java.util.List;

/** A row of the dashboard's Events view. */
record EventLine(FoldedEvent folded) implements ViewItem {
    NodeEvent event() {
        return folded.last();
    }

    CellStyle style() {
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
    public String text() {
        return String.join(
                " ",
                event().node(),
                event().type(),
                "term " + event().term(),
                folded.detail(),
                folded.sentence());
    }

    @Override
    public Details details() {
        Details.Builder all = new Details.Builder("Event " + event().type())
                .put("time", Text.time(event().timeMs()))
                .put("node", event().node())
                .put("seq", event().seq())
                .put("term", event().term())
                .put("detail", EventText.of(event()));
        if (folded.events().size() > 1) {
            all.put(
                    "repeats",
                    folded.events().size() + " events since "
                            + Text.time(folded.events().get(0).timeMs()));
        }
        event().fields()
                .forEach((name, value) -> all.put(
                        name,
                        value instanceof List<?> ? String.join(", ", event().texts(name)) : value));
        return all.build();
    }
}
