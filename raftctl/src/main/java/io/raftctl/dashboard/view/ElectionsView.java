package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.events.timeline.EventTypes;
import io.raftctl.events.timeline.LeaderChange;
import io.raftctl.events.timeline.NodeEvent;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The dashboard's Elections view. It lists election events, such as timeouts and votes, and adds a
 * sentence that explains each leader change.
 */
final class ElectionsView implements View<EventLine> {
    private static final Set<String> TYPES = Set.copyOf(EventTypes.ELECTIONS);

    /**
     * The number of screen columns that the explanation must leave free for the rest of its row.
     */
    private static final int RESERVED_COLUMNS = 34;

    /**
     * Lists the election events. An explanation follows the event that announces the new leader.
     */
    @Override
    public List<EventLine> items(DashboardState state, int columns) {
        Map<Long, LeaderChange> changes = new HashMap<>();
        state.changes().forEach(change -> changes.put(change.term(), change));
        Set<Long> elected = new HashSet<>();
        for (NodeEvent e : state.events()) {
            if (e.is("leader_elected")) {
                elected.add(e.term());
            }
        }
        List<EventLine> lines = new ArrayList<>();
        for (NodeEvent e : state.events()) {
            if (TYPES.contains(e.type())) {
                lines.add(EventLine.of(e));
                LeaderChange change = changes.get(e.term());
                boolean announces = e.is("leader_elected")
                        || e.is("leader_changed") && !elected.contains(e.term());
                if (announces && change != null) {
                    changes.remove(e.term());
                    addExplanation(change, columns, lines);
                }
            }
        }
        return lines;
    }

    private static void addExplanation(LeaderChange change, int columns, List<EventLine> lines) {
        List<String> parts = Canvas.lines(change.sentence(), columns - RESERVED_COLUMNS);
        for (int i = 0; i < parts.size(); i++) {
            lines.add(EventLine.of(change, i, parts.get(i)));
        }
    }

    @Override
    public void draw(Canvas canvas, ViewInput<EventLine> input) {
        if (input.items().isEmpty()) {
            canvas.put(2, 1, "No elections have been seen.", CellStyle.FAINT);
            return;
        }
        long now = input.state().nowMs();
        List<GridColumn<EventLine>> columns = List.of(
                GridColumn.<EventLine>left("TIME", 0, line -> ShortText.clock(line, now)),
                GridColumn.<EventLine>left("NODE", 0, line -> first(line, line.node())),
                GridColumn.<EventLine>right(
                        "TERM", 0, line -> first(line, String.valueOf(line.term()))),
                GridColumn.<EventLine>rest("WHAT", line -> what(canvas, line))
                        .styled(EventLine::style));
        new Grid<>(columns).draw(canvas, input.items(), input.selected());
    }

    /** Returns {@code text}, or an empty string if the line continues a wrapped explanation. */
    private static String first(EventLine line, String text) {
        return line.timeMs() == null ? "" : text;
    }

    private static String what(Canvas canvas, EventLine line) {
        if (line.type().isEmpty()) {
            return (line.timeMs() == null ? " " : canvas.glyph(Glyph.WON)) + " " + line.words();
        }
        return line.type() + "  " + line.words();
    }
}
