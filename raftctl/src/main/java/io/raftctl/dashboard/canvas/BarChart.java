package io.raftctl.dashboard.canvas;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Draws a series of numbers as vertical bars that span several terminal rows. */
public final class BarChart {
    private BarChart() {}

    /**
     * Draws the latest values that fit, one per column, with the newest on the right. Bars are
     * scaled to the largest value shown. A null value leaves its column blank.
     */
    public static void draw(Canvas canvas, List<@Nullable Double> values, CellStyle style) {
        int columns = Math.min(canvas.columns(), values.size());
        List<@Nullable Double> shown = values.subList(values.size() - columns, values.size());
        String ramp = canvas.glyph(Glyph.RAMP);
        double max = Sparkline.max(shown);
        for (int row = 0; row < canvas.rows(); row++) {
            int below = (canvas.rows() - 1 - row) * ramp.length();
            StringBuilder line = new StringBuilder();
            for (Double value : shown) {
                int height = height(value, max, canvas.rows() * ramp.length()) - below;
                line.append(height <= 0 ? ' ' : ramp.charAt(Math.min(height, ramp.length()) - 1));
            }
            canvas.put(0, row, line.toString(), style);
        }
    }

    /** Returns the height of a bar, from 0 to {@code full}. */
    private static int height(@Nullable Double value, double max, int full) {
        if (value == null || !(value > 0) || !(max > 0)) {
            return 0;
        }
        return (int) Math.max(1, Math.min(full, Math.round(value / max * full)));
    }
}
