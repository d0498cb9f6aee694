package io.raftctl.dashboard.view;

import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.dashboard.canvas.BarChart;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.canvas.TimeAxis;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.PerformanceSample;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws {@link Series} as charts of the zoom's time, or of a longer one if polls are rare. */
record Charts(DashboardState state, long refreshMs, Zoom zoom) {
    /** The fewest rows in which a chart is of any use. */
    private static final int MIN_ROWS = 3 + BarChart.AXIS_ROWS;

    private static final int MIN_SAMPLES = 15;

    /** A poll that is late by this much leaves no gap. */
    private static final long LATE_MS = 3000;

    /** Adds a band of charts that takes its share of the spare rows. */
    void add(Layout layout, int rank, List<Series> sideBySide) {
        layout.add(rank, panels(sideBySide)).rows(MIN_ROWS, MIN_ROWS + 1).growing();
    }

    /** Adds a band that does not grow. If there are few rows, its charts lose their axes. */
    void addLow(Layout layout, int rank, List<Series> sideBySide) {
        layout.add(rank, panels(sideBySide)).rows(MIN_ROWS - 1 - BarChart.AXIS_ROWS, MIN_ROWS + 1);
    }

    private List<Panel> panels(List<Series> sideBySide) {
        return sideBySide.stream()
                .map(each -> panel(
                        each,
                        top(sideBySide.stream()
                                .filter(other -> other.unit() == each.unit())
                                .toList())))
                .toList();
    }

    private Panel panel(Series series, double top) {
        Number now = series.now(state);
        return Panel.of(series.title(), canvas -> draw(canvas, series, top))
                .noted(Spans.of(
                        series.unit().value(now),
                        now == null ? CellStyle.FAINT : CellStyle.STRONG));
    }

    private void draw(Canvas canvas, Series series, double top) {
        TimeAxis axis = axis(canvas.columns() - BarChart.SCALE_COLUMNS);
        List<Long> elections = state.changes().stream()
                .filter(LeaderChange::hasLeader)
                .map(LeaderChange::timeMs)
                .toList();
        new BarChart(
                        top,
                        series.unit()::label,
                        series.unit()::style,
                        series.unit() == Series.Unit.COUNT)
                .draw(
                        canvas,
                        axis,
                        values(series, axis),
                        elections,
                        Lanes.outageCells(state, axis));
    }

    TimeAxis axis(int cells) {
        return new TimeAxis(
                Objects.requireNonNullElse(state.polledMs(), 0L),
                Zoom.covering(Math.max(zoom.spanMs, MIN_SAMPLES * refreshMs)).spanMs,
                Math.max(0, cells));
    }

    /**
     * Returns the top of a scale that fits all these series, which have the same unit. It fits the
     * samples, since the means in the bars vary with the chart's width and with each poll.
     */
    double top(List<Series> all) {
        double max = 0;
        for (Series series : all) {
            max = Math.max(
                    max,
                    Math.max(series.unit().minTop, Objects.requireNonNullElse(max(series), 0.0)));
        }
        return BarChart.roundUp(Math.max(1, max));
    }

    /** Returns the largest value in the time of the charts, or null if none was measured. */
    @Nullable
    Double max(Series series) {
        TimeAxis axis = axis(0);
        return state.samplesSince(axis.nowMs() - axis.spanMs()).stream()
                .flatMap(sample -> Stream.ofNullable(series.field().apply(sample)))
                .map(Number::doubleValue)
                .filter(Double::isFinite)
                .max(Double::compare)
                .orElse(null);
    }

    /**
     * Returns a value for each cell, or NaN if there is none. A sample stands for the time since
     * the sample before it. A cell with several samples gets the mean of a rate, and otherwise the
     * worst.
     */
    double[] values(Series series, TimeAxis axis) {
        List<DoubleSummaryStatistics> cells = Stream.generate(DoubleSummaryStatistics::new)
                .limit(axis.cells())
                .toList();
        List<PerformanceSample> samples =
                state.samplesSince(axis.nowMs() - axis.spanMs() - 2 * refreshMs - LATE_MS);
        for (int i = 0; i < samples.size(); i++) {
            long timeMs = samples.get(i).timeMs();
            long beforeMs = samples.get(Math.max(0, i - 1)).timeMs();
            int last = axis.cell(timeMs);
            int first = timeMs - beforeMs > 2 * refreshMs + LATE_MS
                    ? last
                    : Math.min(last, axis.cell(beforeMs) + 1);
            Number value = series.field().apply(samples.get(i));
            for (int cell = Math.max(0, first); cell <= last && value != null; cell++) {
                cells.get(cell).accept(value.doubleValue());
            }
        }
        boolean rate = series.unit() == Series.Unit.PER_SECOND;
        return cells.stream()
                .mapToDouble(cell -> cell.getCount() == 0
                        ? Double.NaN
                        : rate ? cell.getAverage() : cell.getMax())
                .toArray();
    }
}
