package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.LogBrowser;
import io.raftctl.dashboard.view.LogComparisonRow.Kind;
import io.raftctl.dashboard.view.LogComparisonRow.NodeEntry;
import io.raftd.protocol.wire.Status;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The dashboard's Log view. It shows each log as a bar, and their entries side by side. */
final class LogsView implements View<LogComparisonRow> {
    private static final int MIN_ROWS = 4;
    private static final int MIN_BAR_WIDTH = 44;
    private static final int MAX_HEADER_WIDTH = 4;

    /**
     * With this width beside the nodes' marks, the callers stay even if that cuts the summaries.
     */
    private static final int MIN_WIDTH_FOR_CALLERS = 56;

    private static final int MARK_WIDTH = 4;
    private static final NodeEntry EMPTY = new NodeEntry(Kind.UNKNOWN, null);

    private final LogBrowser browser;

    LogsView(LogBrowser browser) {
        this.browser = browser;
    }

    @Override
    public List<LogComparisonRow> items(DashboardState state) {
        return LogRows.of(state, browser);
    }

    @Override
    public void arrange(Layout layout, ViewInput<LogComparisonRow> input) {
        Canvas canvas = layout.inside();
        List<NodeItem> nodes = NodeItem.all(input.state());
        boolean numbered =
                nodes.stream().anyMatch(node -> canvas.width(node.name()) > MAX_HEADER_WIDTH);
        LogBars bars = new LogBars(input.state());
        layout.add(
                        0,
                        new Panel(
                                bars.title(),
                                bars.note(),
                                inside -> drawLogs(inside, bars, nodes, numbered)))
                .rows(Math.min(1 + nodes.size(), layout.rows() - MIN_ROWS), 2 + nodes.size());
        String denial = input.state().logDenial();
        if (denial != null) {
            TextBlock text = new TextBlock()
                    .wrap(
                            canvas,
                            canvas.glyph(Glyph.WARNING) + " ",
                            "You are not allowed to read the log: " + denial,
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
        boolean isWide = canvas.columns() >= Canvas.WIDE;
        // Who wrote a match, and when, is worth more than which nodes have it.
        List<NodeItem> marked = isWide || input.filter().isEmpty() ? nodes : List.of();
        Grid<LogComparisonRow> entries = new Grid<>(entryColumns(canvas, marked, numbered, input));
        LogNotice notice = LogNotice.of(browser, input);
        String title = input.options().replayed() ? "Entries: only what was recorded" : "Entries";
        Panel panel = Panel.of(title, inside -> {
            TextBlock foot = new TextBlock();
            String indent = inside.columns() > Canvas.NARROW ? "  " : "";
            if (notice != null) {
                foot.wrap(inside, indent, notice.text(), notice.style());
                foot.truncate(Math.max(1, inside.rows() / 2));
            } else if (inside.rows() > MIN_ROWS) {
                foot.add(Spans.plain(indent).add(legend(inside)));
            }
            int rows = Math.max(0, inside.rows() - foot.rows());
            entries.draw(
                    inside.part(0, 0, inside.columns(), rows), input.items(), input.selected());
            foot.draw(inside.below(rows));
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

    /** Draws the names, the bars, and as many figures as leave the bars enough space. */
    private static void drawLogs(
            Canvas canvas, LogBars bars, List<NodeItem> nodes, boolean numbered) {
        GridColumn<NodeItem> names =
                NodeItem.nameColumn(canvas, "NODE", canvas.columns() / 4, numbered);
        new Grid<>(List.of(names)).draw(canvas, nodes, -1);
        int left = width(canvas, names, nodes) + 4;
        int right = canvas.columns();
        List<GridColumn<NodeItem>> shown = new ArrayList<>();
        for (GridColumn<NodeItem> column : figures(bars)) {
            int width = width(canvas, column, nodes);
            if (column.rank() > 0
                    && right - left - width - 2 < Math.max(MIN_BAR_WIDTH, canvas.columns() / 2)) {
                break;
            }
            shown.add(column.atLeast(width));
            right -= width + 2;
        }
        new Grid<>(shown).draw(canvas.part(right, 0, canvas.columns(), canvas.rows()), nodes, -1);
        bars.draw(canvas.part(left, 0, right - left, canvas.rows()), nodes);
        canvas.put(2, 1 + nodes.size(), LogBars.legend(canvas));
    }

    private static int width(Canvas canvas, GridColumn<NodeItem> column, List<NodeItem> nodes) {
        return nodes.stream()
                .mapToInt(node -> canvas.width(column.cell().of(node, 0)))
                .reduce(Math.max(column.minWidth(), column.header().length()), Math::max);
    }

    private static List<GridColumn<NodeItem>> figures(LogBars bars) {
        return List.of(
                index("COMMIT", 0, bars, LogOutline::commit),
                index("LAST", 0, bars, LogOutline::last),
                index("SNAPSHOT", 1, bars, LogOutline::snapshot),
                index("FIRST", 1, bars, LogOutline::first),
                GridColumn.<NodeItem>right(
                                "SIZE",
                                1,
                                node -> node.field(status -> Text.size(status.getLogBytes())))
                        .atLeast(7),
                GridColumn.right("APPLIED", 1, node -> node.field(Status::getAppliedIndex)));
    }

    private static GridColumn<NodeItem> index(
            String header, int rank, LogBars bars, Function<LogOutline, Long> field) {
        return GridColumn.right(
                header,
                rank,
                node -> ShortText.orNone(
                        bars.of(node).map(field).filter(index -> index > 0).orElse(null)));
    }

    private static List<GridColumn<LogComparisonRow>> entryColumns(
            Canvas canvas,
            List<NodeItem> nodes,
            boolean numbered,
            ViewInput<LogComparisonRow> input) {
        List<GridColumn<LogComparisonRow>> columns = new ArrayList<>();
        columns.add(
                GridColumn.<LogComparisonRow>right("INDEX", 0, row -> String.valueOf(row.index()))
                        .atLeast(7));
        columns.add(
                GridColumn.right("TERM", 0, row -> String.valueOf(row.entry().term())));
        for (NodeItem node : nodes) {
            columns.add(GridColumn.<LogComparisonRow>left(
                            numbered ? "#" + node.number() : node.name(),
                            0,
                            row -> canvas.glyph(glyph(kind(row, node))))
                    .styled(row -> style(kind(row, node))));
        }
        boolean isWide = canvas.columns() >= Canvas.WIDE;
        if (isWide) {
            columns.add(GridColumn.<LogComparisonRow>left(
                            "TYPE", 3, row -> row.entry().type())
                    .atLeast(7)
                    .faint());
            columns.add(GridColumn.<LogComparisonRow>right(
                            "SIZE", 2, row -> Text.size(row.entry().sizeBytes()))
                    .atLeast(6));
        }
        long nowMs = input.state().nowMs();
        columns.add(GridColumn.<LogComparisonRow>left(
                        "TIME",
                        1,
                        row -> isWide
                                ? ShortText.clock(row.entry().timeMs(), nowMs)
                                : ShortText.utc(row.entry().timeMs(), nowMs))
                .faint());
        if (input.items().stream().anyMatch(row -> row.by() != null)) {
            columns.add(callers(canvas, nodes.size()));
        }
        columns.add(GridColumn.<LogComparisonRow>rest("WHAT", LogComparisonRow::what)
                .atLeast(isWide ? 34 : 24)
                .styled(row -> row.state().style));
        return columns;
    }

    private static GridColumn<LogComparisonRow> callers(Canvas canvas, int nodes) {
        boolean fits = canvas.columns() - MARK_WIDTH * nodes >= MIN_WIDTH_FOR_CALLERS;
        int width = canvas.columns() / 6;
        return GridColumn.left(
                "BY", fits ? 0 : 1, row -> canvas.fitName(ShortText.orNone(row.by()), width));
    }

    private static Kind kind(LogComparisonRow row, NodeItem node) {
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
