package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.BarChart;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;

import java.util.List;

/**
 * The dashboard's Speed view. It draws bar charts that cover the last minute. The charts show the
 * cluster's read latency, each node's fsync latency and each node's throughput. The newest bar is
 * on the right.
 */
final class SpeedView implements View<NodeItem> {
    /** The width of the table without its bars and node names. */
    private static final int NUMBERS_WIDTH = 42;

    private static final int MIN_BARS = 4;
    private static final int MIN_CHART_ROWS = 5;
    private static final int MAX_CHART_ROWS = 16;

    @Override
    public List<NodeItem> items(DashboardState state) {
        return NodeItem.all(state);
    }

    @Override
    public void draw(Canvas canvas, ViewInput<NodeItem> input) {
        Canvas rest = SpeedSeries.block(
                        canvas, "Speed, last minute", List.of(SpeedSeries.reads(input.state())))
                .draw(canvas);
        int names = input.items().stream()
                .mapToInt(node -> canvas.width(node.label(canvas)))
                .reduce("  NODE".length(), Math::max);
        int bars = Math.max(
                MIN_BARS,
                Math.min((canvas.columns() - NUMBERS_WIDTH - names) / 2, canvas.columns() / 4));
        rest = rest.below(
                1 + new Grid<>(columns(canvas, bars)).draw(rest, input.items(), input.selected()));
        if (input.selected() >= 0 && rest.rows() >= MIN_CHART_ROWS) {
            NodeItem node = input.items().get(input.selected());
            int half = rest.columns() / 2;
            chart(rest.part(0, 0, half - 2, MAX_CHART_ROWS), SpeedSeries.fsyncs(node));
            chart(rest.part(half, 0, half, MAX_CHART_ROWS), SpeedSeries.ops(node));
        }
    }

    private static void chart(Canvas canvas, SpeedSeries series) {
        canvas.put(0, 0, series.name(), CellStyle.STRONG);
        Canvas bars = canvas.part(2, 1, canvas.columns(), canvas.rows());
        BarChart.draw(bars, series.values(bars.columns()), CellStyle.GOOD);
    }

    /**
     * Returns the columns. Each header is at least as wide as any number below it, so that the
     * columns do not move when the numbers change.
     */
    private static List<GridColumn<NodeItem>> columns(Canvas canvas, int bars) {
        return List.of(
                NodeItem.nameColumn(canvas),
                GridColumn.<NodeItem>left(
                                "", 2, node -> SpeedSeries.fsyncs(node).latencyBars(canvas, bars))
                        .styled(node -> CellStyle.GOOD),
                GridColumn.right("FSYNC P99", 0, NodeItem::fsync),
                GridColumn.right(
                        " WORST",
                        1,
                        node -> ShortText.micros(SpeedSeries.fsyncs(node).max())),
                GridColumn.<NodeItem>left(
                                "", 4, node -> SpeedSeries.ops(node).bars(canvas, bars, 0))
                        .styled(node -> CellStyle.GOOD),
                GridColumn.right(" OPS/S", 0, NodeItem::ops),
                GridColumn.right(
                        "  PEAK",
                        3,
                        node -> ShortText.rate(SpeedSeries.ops(node).max())));
    }
}
