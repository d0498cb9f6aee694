package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeLog;
import io.raftctl.dashboard.view.LogRow.Kind;
import io.raftctl.dashboard.view.LogRow.NodeEntry;
import io.raftctl.log.LogTail;
import io.raftctl.output.Text;

import java.util.ArrayList;
import java.util.List;

/** The dashboard's Log view. It shows the last entries of all nodes' logs side by side. */
final class LogsView implements View<LogRow> {
    private static final NodeEntry EMPTY = new NodeEntry(Kind.UNKNOWN, null);

    @Override
    public List<LogRow> items(DashboardState state, int columns) {
        return LogRow.all(state);
    }

    @Override
    public void draw(Canvas canvas, ViewInput<LogRow> input) {
        if (input.items().isEmpty()) {
            canvas.put(2, 1, "No entries have been seen.", CellStyle.FAINT);
            return;
        }
        int rows = canvas.rows() - 2;
        new Grid<>(columns(canvas, input.state()))
                .draw(canvas.part(0, 0, canvas.columns(), rows), input.items(), input.selected());
        canvas.put(
                2,
                rows + 1,
                String.join(
                        "   ",
                        canvas.glyph(Glyph.COMMITTED) + " committed, as it knows",
                        canvas.glyph(Glyph.HELD) + " there",
                        canvas.glyph(Glyph.DIFFERS) + " differs",
                        canvas.glyph(Glyph.NONE) + " not there",
                        canvas.glyph(Glyph.UNKNOWN) + " not looked at"),
                CellStyle.FAINT);
    }

    private static List<GridColumn<LogRow>> columns(Canvas canvas, DashboardState state) {
        List<GridColumn<LogRow>> columns = new ArrayList<>();
        columns.add(GridColumn.right("INDEX", 0, row -> String.valueOf(row.index())));
        columns.add(
                GridColumn.right("TERM", 0, row -> String.valueOf(row.entry().term())));
        columns.add(GridColumn.left("TYPE", 1, row -> row.entry().type()));
        columns.add(GridColumn.right("SIZE", 2, row -> Text.size(row.entry().sizeBytes())));
        columns.add(GridColumn.<LogRow>left("STATE", 0, row -> row.state().word)
                .styled(row -> row.state().style));
        for (NodeLog log : LogRow.logs(state)) {
            columns.add(GridColumn.<LogRow>left(
                            header(log, state), 0, row -> cell(canvas, nodeEntry(row, log)))
                    .styled(row -> style(nodeEntry(row, log))));
        }
        columns.add(GridColumn.<LogRow>rest("SUMMARY", row -> row.entry().summary())
                .styled(row -> row.state().style));
        return columns;
    }

    /**
     * Returns the header of a node's column, which is the node's name. If the latest poll did not
     * fetch the node's log, the header also says how old the displayed data is.
     */
    private static String header(NodeLog log, DashboardState state) {
        Long polled = state.polledMs();
        return polled == null || log.seenMs() >= polled
                ? log.node()
                : log.node() + " " + Text.duration(Math.max(0, state.nowMs() - log.seenMs()))
                        + " ago";
    }

    private static NodeEntry nodeEntry(LogRow row, NodeLog log) {
        return row.cells().getOrDefault(log.node(), EMPTY);
    }

    private static String cell(Canvas canvas, NodeEntry nodeEntry) {
        LogTail.Line line = nodeEntry.line();
        String term = line == null ? "" : " " + line.term();
        return switch (nodeEntry.kind()) {
            case COMMITTED -> canvas.glyph(Glyph.COMMITTED) + term;
            case HELD -> canvas.glyph(Glyph.HELD) + term;
            case DIFFERS -> canvas.glyph(Glyph.DIFFERS) + term + " differs";
            case NONE -> canvas.glyph(Glyph.NONE);
            case UNKNOWN -> canvas.glyph(Glyph.UNKNOWN);
        };
    }

    private static CellStyle style(NodeEntry nodeEntry) {
        return switch (nodeEntry.kind()) {
            case COMMITTED -> CellStyle.GOOD;
            case HELD -> CellStyle.PLAIN;
            case DIFFERS -> CellStyle.BAD;
            case NONE, UNKNOWN -> CellStyle.FAINT;
        };
    }
}
