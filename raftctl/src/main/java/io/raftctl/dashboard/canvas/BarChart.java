package io.raftctl.dashboard.canvas;

import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;

/**
 * A chart of bars over time, with a scale on the left and a time axis below. Where there is no
 * data, there is no bar, and the axis is dotted.
 *
 * @param top the value at the top of the scale
 * @param label formats a value of the scale
 * @param style gives the style of a bar from its value
 * @param levels whether to draw only a line at the top of the bars, which suits a steady count
 */
public record BarChart(
        double top, DoubleFunction<String> label, DoubleFunction<CellStyle> style, boolean levels) {
    /** The rows of the axis and its labels. */
    public static final int AXIS_ROWS = 2;

    /** A lower chart has only its bars. */
    private static final int MIN_ROWS_FOR_AXIS = 2 + AXIS_ROWS;

    /** The columns of the scale and the vertical axis. */
    public static final int SCALE_COLUMNS = 7;

    /** The leading digits of a scale's top. Half of each is a round number too. */
    private static final double[] STEPS = {1, 1.2, 1.6, 2, 3, 4, 6, 8, 10};

    /** Returns the smallest round number that is at least {@code max}, which must be positive. */
    public static double roundUp(double max) {
        double power = Math.pow(10, Math.floor(Math.log10(max)));
        return power
                * DoubleStream.of(STEPS)
                        .filter(step -> step * power >= max)
                        .findFirst()
                        .orElse(10);
    }

    /**
     * Draws the chart.
     *
     * @param values one for each cell of the axis; NaN where there is no data
     * @param marksMs the times to mark on the axis
     * @param outage for each cell, whether nothing could commit
     */
    public void draw(
            Canvas canvas, TimeAxis axis, double[] values, List<Long> marksMs, boolean[] outage) {
        int rows = canvas.rows() < MIN_ROWS_FOR_AXIS ? canvas.rows() : canvas.rows() - AXIS_ROWS;
        Canvas scale = canvas.part(0, 0, SCALE_COLUMNS - 1, canvas.rows());
        Canvas plot = canvas.part(SCALE_COLUMNS, 0, axis.cells(), canvas.rows());
        for (int row = 0; row < rows; row++) {
            boolean tick = row == 0
                    || row == rows / 2 && rows < canvas.rows() && (rows % 2 == 0 || rows > 3);
            if (tick) {
                scale.putRight(0, row, label.apply(row == 0 ? top : top / 2), CellStyle.FAINT);
            }
            canvas.put(
                    SCALE_COLUMNS - 1,
                    row,
                    canvas.glyph(tick ? Glyph.TICK : Glyph.VERTICAL),
                    CellStyle.FAINT);
        }
        scale.putRight(0, rows, "0", CellStyle.FAINT);
        canvas.put(SCALE_COLUMNS - 1, rows, canvas.glyph(Glyph.ORIGIN), CellStyle.FAINT);
        drawBars(plot.part(0, 0, axis.cells(), rows), values);
        for (int cell = 0; cell < values.length; cell++) {
            Glyph line = Double.isNaN(values[cell]) ? Glyph.NO_DATA : Glyph.HORIZONTAL;
            plot.put(cell, rows, canvas.glyph(line), CellStyle.FAINT);
            if (outage[cell]) {
                plot.put(
                        cell,
                        Math.min(rows, plot.rows() - 1),
                        canvas.glyph(Glyph.OUTAGE),
                        CellStyle.BAD);
            }
        }
        marksMs.forEach(ms ->
                plot.put(axis.cell(ms), rows, canvas.glyph(Glyph.ELECTION), CellStyle.LEADER));
        axis.drawLabels(plot.below(rows + 1));
    }

    /** Any value above 0 gets a visible bar. */
    private void drawBars(Canvas plot, double[] values) {
        String ramp = plot.glyph(Glyph.RAMP);
        int full = plot.rows() * ramp.length();
        for (int cell = 0; cell < values.length; cell++) {
            double value = values[cell];
            if (levels && value > 0) {
                int row = plot.rows() - (int) Math.ceil(Math.min(1, value / top) * plot.rows());
                plot.put(cell, row, plot.glyph(Glyph.LEVEL), style.apply(value));
                continue;
            }
            int left = value > 0
                    ? (int) Math.max(1, Math.min(full, Math.round(value / top * full)))
                    : 0;
            for (int row = plot.rows() - 1; row >= 0 && left > 0; row--) {
                int height = Math.min(left, ramp.length());
                plot.put(cell, row, ramp.substring(height - 1, height), style.apply(value));
                left -= height;
            }
        }
    }
}
