package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.BarChart;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Sparkline;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.PerformanceSample;
import io.raftctl.dashboard.model.PerformanceSample.Speed;
import io.raftctl.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard's Performance view. It shows bar charts of the cluster's read latency and of each
 * node's throughput and fsync latency. Each bar is one poll, with the newest on the right.
 */
final class PerformanceView implements View<NodeItem> {
    /** The table width used by everything except the bars and the node names. */
    private static final int NUMBERS = 44;

    private static final int NAME = 17;
    private static final int MIN_CHART_ROWS = 5;
    private static final int MAX_CHART_ROWS = 16;

    /** One value per poll, oldest first. A value is null if the poll did not measure it. */
    record Series(List<@Nullable Double> values) {
        @Nullable
        Double latest() {
            return values.isEmpty() ? null : values.get(values.size() - 1);
        }

        /** Returns the largest of the last {@code columns} values, or null if none is positive. */
        @Nullable
        Double max(int columns) {
            List<@Nullable Double> shown =
                    values.subList(Math.max(0, values.size() - columns), values.size());
            double max = Sparkline.max(shown);
            return max > 0 ? (Double) max : null;
        }
    }

    @Override
    public List<NodeItem> items(DashboardState state, int columns) {
        return NodeItem.all(state);
    }

    @Override
    public void draw(Canvas canvas, ViewInput<NodeItem> input) {
        DashboardState state = input.state();
        reads(canvas, series(state, PerformanceSample::readUs));
        int names = 8;
        for (NodeItem item : input.items()) {
            names = Math.max(names, canvas.width(item.name()) + 2);
        }
        int widest = canvas.columns() / 4;
        int space = (canvas.columns() - NUMBERS - Math.min(names, widest)) / 2;
        int bars = Math.max(4, Math.min(space, widest));
        Canvas nodes = canvas.part(0, 4, canvas.columns(), canvas.rows() - 6);
        int used = new Grid<>(columns(canvas, bars)).draw(nodes, input.items(), input.selected());
        canvas.put(
                2,
                4 + used + 1,
                "A bar is a look (every " + Text.duration(input.refreshMs())
                        + "), the latest at the right; MOST: of those shown",
                CellStyle.FAINT);
        if (input.selected() >= 0) {
            charts(canvas.below(4 + used + 3), input.items().get(input.selected()));
        }
    }

    /** Draws larger charts for the selected node if they fit. */
    private static void charts(Canvas canvas, NodeItem item) {
        if (canvas.rows() < MIN_CHART_ROWS) {
            return;
        }
        int half = canvas.columns() / 2;
        int rows = Math.min(MAX_CHART_ROWS, canvas.rows());
        chart(canvas.part(0, 0, half - 2, rows), item.name() + ": operations a second", ops(item));
        chart(canvas.part(half, 0, half, rows), item.name() + ": force p99", fsyncs(item));
    }

    private static void chart(Canvas canvas, String title, Series series) {
        canvas.put(0, 0, title, CellStyle.STRONG);
        BarChart.draw(
                canvas.part(2, 1, canvas.columns() - 2, canvas.rows() - 1),
                series.values,
                CellStyle.GOOD);
    }

    private static void reads(Canvas canvas, Series reads) {
        canvas.put(0, 0, "Linearizable reads", CellStyle.STRONG);
        if (reads.latest() == null) {
            canvas.put(2, 1, "none was served", CellStyle.WARNING);
        } else {
            canvas.put(2, 1, "now " + ShortText.micros(reads.latest()), CellStyle.PLAIN);
        }
        int bars = canvas.columns() - 2 * NAME - 2;
        canvas.put(
                2 + NAME,
                1,
                Sparkline.of(reads.values, bars, canvas.glyph(Glyph.RAMP)),
                CellStyle.GOOD);
        canvas.putRight(0, 1, "most " + ShortText.micros(reads.max(bars)), CellStyle.PLAIN);
        canvas.put(0, 3, "Nodes", CellStyle.STRONG);
    }

    private static List<GridColumn<NodeItem>> columns(Canvas canvas, int bars) {

        String ramp = canvas.glyph(Glyph.RAMP);
        return List.of(
                NodeItem.nameColumn(canvas),
                GridColumn.<NodeItem>right(
                        "OPS", 0, item -> ShortText.rate(ops(item).latest())),
                GridColumn.<NodeItem>left("", 0, item -> Sparkline.of(ops(item).values, bars, ramp))
                        .styled(item -> CellStyle.GOOD),
                GridColumn.<NodeItem>right(
                        "MOST", 1, item -> ShortText.rate(ops(item).max(bars))),
                GridColumn.<NodeItem>right(
                        "FORCE P99", 0, item -> ShortText.micros(fsyncs(item).latest())),
                GridColumn.<NodeItem>left(
                                "", 0, item -> Sparkline.of(fsyncs(item).values, bars, ramp))
                        .styled(item -> CellStyle.GOOD),
                GridColumn.<NodeItem>right(
                        "MOST", 2, item -> ShortText.micros(fsyncs(item).max(bars))));
    }

    /** Returns a node's operations per second at each poll. */
    static Series ops(NodeItem item) {
        return nodeSeries(item, Speed::opsPerSecond);
    }

    private static Series fsyncs(NodeItem item) {
        return nodeSeries(item, Speed::fsyncP99Us);
    }

    private static Series nodeSeries(NodeItem item, Function<Speed, @Nullable Number> field) {
        String key = item.key();
        return series(item.dashboard(), sample -> {
            Speed speed = sample.nodes().get(key);
            return speed == null ? null : field.apply(speed);
        });
    }

    private static Series series(
            DashboardState state, Function<PerformanceSample, @Nullable Number> field) {
        List<@Nullable Double> values = new ArrayList<>();
        for (PerformanceSample sample : state.samples()) {
            Number value = field.apply(sample);
            values.add(value == null ? null : (Double) value.doubleValue());
        }
        return new Series(values);
    }
}
