package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.events.timeline.EventText;
import io.raftctl.events.timeline.NodeEvent;

import java.util.Comparator;
import java.util.List;

/** The dashboard's Events view: a table of the events that the nodes have recently recorded. */
final class EventsView implements View<EventLine> {
    /** This header is padded to the longest event type, so that the next column never moves. */
    private static final String TYPE_HEADER = "TYPE              ";

    /**
     * Returns the header of a column of times. Except in a narrow window, the header is padded so
     * that the column has room for a date.
     */
    static String timeHeader(Canvas canvas) {
        return canvas.columns() < Canvas.NORMAL ? "TIME UTC" : "TIME UTC      ";
    }

    @Override
    public List<EventLine> items(DashboardState state) {
        return state.events().stream()
                .sorted(Comparator.comparingLong(NodeEvent::timeMs))
                .map(EventLine::new)
                .toList();
    }

    @Override
    public void draw(Canvas canvas, ViewInput<EventLine> input) {

        long now = input.state().nowMs();
        List<GridColumn<EventLine>> columns = List.of(
                GridColumn.left(
                        timeHeader(canvas),
                        0,
                        line -> ShortText.clock(line.event().timeMs(), now)),
                GridColumn.left("NODE", 0, EventLine::node),
                GridColumn.<EventLine>left(
                                canvas.columns() < Canvas.NORMAL ? "TYPE" : TYPE_HEADER,
                                0,
                                line -> line.event().type())
                        .styled(EventLine::style),
                GridColumn.rest("DETAIL", line -> EventText.of(line.event())));
        new Grid<>(columns).draw(canvas, input.items(), input.selected());
    }
}
