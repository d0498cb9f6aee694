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
 * How leaders came to lead: who stood, who voted for whom and why not, and the outcome in words.
 */
final class ElectionsView implements View<EventLine> {
    private static final Set<String> TYPES = Set.copyOf(EventTypes.ELECTIONS);

    /** Columns that the words of a line do not have. */
    private static final int BESIDE = 34;

    /** A change is told of after the event that says of it first. */
    @Override
    public List<EventLine> items(DashboardState seen, int columns) {
        Map<Long, LeaderChange> changes = new HashMap<>();
        seen.changes().forEach(change -> changes.put(change.term(), change));
        Set<Long> elected = new HashSet<>();
        for (NodeEvent e : seen.events()) {
            if (e.is("leader_elected")) {
                elected.add(e.term());
            }
        }
        List<EventLine> lines = new ArrayList<>();
        for (NodeEvent e : seen.events()) {
            if (TYPES.contains(e.type())) {
                lines.add(EventLine.of(e));
                LeaderChange change = changes.get(e.term());
                boolean tells = e.is("leader_elected")
                        || e.is("leader_changed") && !elected.contains(e.term());
                if (tells && change != null) {
                    changes.remove(e.term());
                    tell(change, columns, lines);
                }
            }
        }
        return lines;
    }

    private static void tell(LeaderChange change, int columns, List<EventLine> lines) {
        List<String> parts = Canvas.lines(change.sentence(), columns - BESIDE);
        for (int i = 0; i < parts.size(); i++) {
            lines.add(EventLine.of(change, i, parts.get(i)));
        }
    }

    @Override
    public void draw(Canvas canvas, ViewInput<EventLine> scene) {
        if (scene.items().isEmpty()) {
            canvas.put(2, 1, "No elections have been seen.", CellStyle.FAINT);
            return;
        }
        long now = scene.seen().nowMs();
        List<GridColumn<EventLine>> columns = List.of(
                GridColumn.<EventLine>left("TIME", 0, line -> ShortText.clock(line, now)),
                GridColumn.<EventLine>left("NODE", 0, line -> first(line, line.node())),
                GridColumn.<EventLine>right(
                        "TERM", 0, line -> first(line, String.valueOf(line.term()))),
                GridColumn.<EventLine>rest("WHAT", line -> what(canvas, line))
                        .toned(EventLine::tone));
        new Grid<>(columns).draw(canvas, scene.items(), scene.selected());
    }

    /** Nothing where the line goes on with the one before. */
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
