package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.view.LogRow.Kind;
import io.raftctl.dashboard.view.LogRow.NodeEntry;
import io.raftctl.output.Text;
import io.raftd.protocol.wire.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The dashboard's Log view. It shows the last entries of all nodes' logs side by side. */
final class LogsView implements View<LogRow> {
    private static final int MIN_ROWS = 8;
    private static final int MAX_HEADER_WIDTH = 4;
    private static final NodeEntry EMPTY = new NodeEntry(Kind.UNKNOWN, null);

    @Override
    public List<LogRow> items(DashboardState state) {
        return LogRow.all(state);
    }

    @Override
    public void arrange(Layout layout, ViewInput<LogRow> input) {
        Canvas canvas = layout.inside();
        List<NodeItem> nodes = NodeItem.all(input.state());
        boolean numbered =
                nodes.stream().anyMatch(node -> canvas.width(node.name()) > MAX_HEADER_WIDTH);
        Grid<NodeItem> logs = new Grid<>(logColumns(canvas, numbered));
        layout.add(1, Panel.of("Logs", inside -> logs.draw(inside, nodes, -1)))
                .rows(1 + nodes.size());
        String denial = input.state().logDenial();
        if (denial != null) {
            TextBlock text = new TextBlock()
                    .wrap(
                            canvas,
                            canvas.glyph(Glyph.WARNING) + " ",
                            "You may not read the log: " + denial,
                            CellStyle.WARNING)
                    .wrap(
                            canvas,
                            "  ",
                            "next: start the dashboard with an admin's certificate",
                            CellStyle.PLAIN);
            layout.add(0, Panel.of("Entries", text::draw)).rows(text.rows());
            input.charts().add(layout, 2, List.of(Series.WRITES));
            return;
        }
        Grid<LogRow> entries = new Grid<>(entryColumns(canvas, nodes, numbered));
        Panel panel = Panel.of("Entries", inside -> {
            entries.draw(
                    inside.part(0, 0, inside.columns(), inside.rows() - 1),
                    input.items(),
                    input.selected());
            inside.put(inside.columns() > Canvas.NARROW ? 2 : 0, inside.rows() - 1, legend(inside));
        });
        layout.add(0, panel.noted(input.count())).rows(MIN_ROWS).growing();
    }

    private static Spans legend(Canvas canvas) {
        Spans legend = Spans.EMPTY;
        for (Kind kind : Kind.values()) {
            String word = switch (kind) {
                case COMMITTED -> "committed";
                case HELD -> "stored";
                case DIFFERS -> "differs";
                case NONE -> "missing";
                case UNKNOWN -> "not read";
            };
            legend = legend.add(canvas.glyph(glyph(kind)), style(kind))
                    .add(" " + word + "  ", CellStyle.FAINT);
        }
        return legend;
    }

    private static List<GridColumn<NodeItem>> logColumns(Canvas canvas, boolean numbered) {
        return List.of(
                NodeItem.nameColumn(canvas, "NODE", canvas.columns(), numbered),
                index("FIRST", 4, Status::getFirstIndex),
                index("LAST", 0, Status::getLastIndex),
                index("COMMITTED", 0, Status::getCommitIndex),
                index("APPLIED", 2, Status::getAppliedIndex),
                GridColumn.right("LAG", 1, NodeItem::lag).atLeast(4),
                index(
                        "SNAPSHOT",
                        5,
                        status ->
                                status.getSnapshotIndex() == 0 ? null : status.getSnapshotIndex()),
                GridColumn.<NodeItem>right(
                                "SIZE",
                                3,
                                node -> node.field(status -> Text.size(status.getLogBytes())))
                        .atLeast(7),
                GridColumn.left("STATE", 6, NodeItem::state)
                        .atLeast(17)
                        .styled(NodeItem::stateStyle));
    }

    private static GridColumn<NodeItem> index(
            String header, int rank, Function<Status, @Nullable Object> field) {
        return GridColumn.<NodeItem>right(header, rank, node -> node.field(field))
                .atLeast(7);
    }

    private static List<GridColumn<LogRow>> entryColumns(
            Canvas canvas, List<NodeItem> nodes, boolean numbered) {
        List<GridColumn<LogRow>> columns = new ArrayList<>();
        columns.add(GridColumn.<LogRow>right("INDEX", 0, row -> String.valueOf(row.index()))
                .atLeast(7));
        columns.add(
                GridColumn.right("TERM", 0, row -> String.valueOf(row.entry().term())));
        for (NodeItem node : nodes) {
            columns.add(GridColumn.<LogRow>left(
                            numbered ? "#" + node.number() : node.name(),
                            0,
                            row -> canvas.glyph(glyph(kind(row, node))))
                    .styled(row -> style(kind(row, node))));
        }
        columns.add(GridColumn.<LogRow>left("TYPE", 2, row -> row.entry().type())
                .atLeast(7)
                .faint());
        columns.add(
                GridColumn.<LogRow>right("SIZE", 1, row -> Text.size(row.entry().sizeBytes()))
                        .atLeast(6));
        columns.add(GridColumn.<LogRow>left(
                        "TIME",
                        3,
                        row -> ShortText.clock(row.entry().timeMs(), row.entry().timeMs()))
                .faint());
        columns.add(GridColumn.<LogRow>rest("WHAT", LogsView::what)
                .atLeast(24)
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

    private static Kind kind(LogRow row, NodeItem node) {
        return row.cells().getOrDefault(node.name(), EMPTY).kind();
    }

    private static Glyph glyph(Kind kind) {
        return switch (kind) {
            case COMMITTED -> Glyph.COMMITTED;
            case HELD -> Glyph.HELD;
            case DIFFERS -> Glyph.DIFFERS;
            case NONE -> Glyph.NONE;
            case UNKNOWN -> Glyph.UNKNOWN;
        };
    }

    private static CellStyle style(Kind kind) {
        return switch (kind) {
            case COMMITTED -> CellStyle.GOOD;
            case HELD -> CellStyle.PLAIN;
            case DIFFERS -> CellStyle.BAD;
            case NONE, UNKNOWN -> CellStyle.FAINT;
        };
    }
}
