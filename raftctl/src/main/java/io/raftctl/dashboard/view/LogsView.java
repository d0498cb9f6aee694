package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.dashboard.view.LogRow.Kind;
import io.raftctl.dashboard.view.LogRow.NodeEntry;
import io.raftctl.output.Text;

import java.util.ArrayList;
import java.util.List;

/** The dashboard's Log view. It shows the last entries of all nodes' logs side by side. */
final class LogsView implements View<LogRow> {
    private static final int MIN_TABLE_ROWS = 4;
    private static final int ROWS_FOR_MARGIN = 16;
    private static final NodeEntry EMPTY = new NodeEntry(Kind.UNKNOWN, null);

    @Override
    public List<LogRow> items(DashboardState state) {
        return LogRow.all(state);
    }

    @Override
    public String heading(DashboardState state, String count) {
        Long committed = state.polled() == null ? null : state.polled().commitIndex();
        return (committed == null ? count : "Committed up to index " + committed) + "; newest last";
    }

    @Override
    public void draw(Canvas canvas, ViewInput<LogRow> input) {
        int margin = canvas.rows() < ROWS_FOR_MARGIN ? 0 : 1;
        int rows = Math.max(MIN_TABLE_ROWS, canvas.rows() - 2 - margin);
        new Grid<>(columns(canvas, input.state()))
                .draw(canvas.part(0, 0, canvas.columns(), rows), input.items(), input.selected());
        String committed = canvas.columns() < Canvas.NORMAL
                ? " committed   "
                : " stored and known as committed   ";
        canvas.put(
                2,
                rows + margin,
                canvas.glyph(Glyph.COMMITTED) + committed + canvas.glyph(Glyph.HELD)
                        + " stored   - not there yet",
                CellStyle.FAINT);
        canvas.put(
                2,
                rows + margin + 1,
                canvas.glyph(Glyph.DIFFERS) + " differs from the leader   ? not read",
                CellStyle.FAINT);
    }

    /**
     * Returns the columns. Some headers are padded with spaces, so that the columns do not move
     * when the values change.
     */
    private static List<GridColumn<LogRow>> columns(Canvas canvas, DashboardState state) {
        List<GridColumn<LogRow>> columns = new ArrayList<>();
        columns.add(GridColumn.right("  INDEX", 0, row -> String.valueOf(row.index())));
        columns.add(
                GridColumn.right("TERM", 0, row -> String.valueOf(row.entry().term())));
        if (canvas.columns() >= Canvas.NORMAL) {
            columns.add(GridColumn.left("TYPE   ", 1, row -> row.entry().type()));
            columns.add(GridColumn.right(
                    "  SIZE ", 2, row -> Text.size(row.entry().sizeBytes()) + " "));
        }
        for (String node :
                state.nodes().stream().map(NodeState::name).distinct().toList()) {
            columns.add(GridColumn.<LogRow>left(
                            node, 0, row -> canvas.glyph(glyph(nodeEntry(row, node))))
                    .styled(row -> style(nodeEntry(row, node))));
        }
        columns.add(GridColumn.<LogRow>rest(" WHAT", row -> " " + what(row))
                .styled(row -> row.state().style));
        return columns;
    }

    private static String what(LogRow row) {
        String summary = ShortText.orNone(row.entry().summary());
        return switch (row.state()) {
            case CONFLICT, DIVERGED -> row.state().word + ": " + summary;
            case COMMITTED, APPENDED -> summary;
        };
    }

    private static NodeEntry nodeEntry(LogRow row, String node) {
        return row.cells().getOrDefault(node, EMPTY);
    }

    private static Glyph glyph(NodeEntry nodeEntry) {
        return switch (nodeEntry.kind()) {
            case COMMITTED -> Glyph.COMMITTED;
            case HELD -> Glyph.HELD;
            case DIFFERS -> Glyph.DIFFERS;
            case NONE -> Glyph.NONE;
            case UNKNOWN -> Glyph.UNKNOWN;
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
