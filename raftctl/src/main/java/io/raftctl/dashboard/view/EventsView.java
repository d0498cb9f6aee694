package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;

import java.util.List;

/** The dashboard's Events view: a table of the events that the nodes have recently recorded. */
final class EventsView implements View<EventLine> {
    @Override
    public List<EventLine> items(DashboardState state, int columns) {
        return state.events().stream().map(EventLine::of).toList();
    }

    @Override
    public void draw(Canvas canvas, ViewInput<EventLine> input) {
        if (input.items().isEmpty()) {
            canvas.put(2, 1, "No events have been seen.", CellStyle.FAINT);
            return;
        }
        long now = input.state().nowMs();
        List<GridColumn<EventLine>> columns = List.of(
                GridColumn.<EventLine>left("TIME", 0, line -> ShortText.clock(line, now)),
                GridColumn.left("NODE", 0, EventLine::node),
                GridColumn.right("TERM", 0, line -> String.valueOf(line.term())),
                GridColumn.left("TYPE", 0, EventLine::type).styled(EventLine::style),
                GridColumn.rest("DETAIL", EventLine::words));
        new Grid<>(columns).draw(canvas, input.items(), input.selected());
    }
}
