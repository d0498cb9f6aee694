package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.model.DashboardState;

import java.util.ArrayList;
import java.util.List;

/** The dashboard's Events view: what the nodes have recently recorded, with repeats folded. */
final class EventsView implements View<EventLine> {
    private static final int TYPE_WIDTH = "snapshot_installed".length();
    private static final int MIN_ROWS = 16;

    @Override
    public List<EventLine> items(DashboardState state) {
        return EventLine.of(state.events(), state.history().healedSplits());
    }

    @Override
    public void arrange(Layout layout, ViewInput<EventLine> input) {
        Canvas canvas = layout.inside();
        long nowMs = input.state().nowMs();
        List<GridColumn<EventLine>> columns = new ArrayList<>();
        columns.add(GridColumn.<EventLine>left(
                        "TIME", 0, line -> ShortText.clock(line.event().timeMs(), nowMs))
                .faint());
        columns.add(GridColumn.left(
                "NODE", 0, line -> canvas.fitName(line.node(), canvas.columns() / 4)));
        if (canvas.columns() >= Canvas.WIDE) {
            columns.add(GridColumn.right(
                    "TERM", 0, line -> String.valueOf(line.event().term())));
            columns.add(GridColumn.<EventLine>left("TYPE", 0, EventLine::type)
                    .atLeast(TYPE_WIDTH)
                    .styled(EventLine::style));
            columns.add(GridColumn.rest("DETAIL", EventLine::detail));
        } else {
            columns.add(GridColumn.<EventLine>rest("EVENT", EventLine::sentence)
                    .styled(EventLine::style));
        }
        Lanes.add(layout, 1, input);
        layout.add(0, input.table("Events", columns).noted(input.count()))
                .rows(MIN_ROWS)
                .growing();
    }
}
