package io.raftctl.dashboard.canvas;

/** Renders numbers in one line: a series as small bars, or a share as a meter. */
public final class Sparkline {
    private Sparkline() {}

    /** Renders one bar per value, where {@code top} fills the line. NaN becomes a space. */
    public static String of(Canvas canvas, double[] values, double top) {
        String ramp = canvas.glyph(Glyph.RAMP);
        // The highest bar is left out, so that the lines of a table do not touch.
        int levels = ramp.length() - 1;
        StringBuilder line = new StringBuilder();
        for (double value : values) {
            long level = Math.max(1, Math.min(levels, Math.round(value / top * levels)));
            line.append(Double.isNaN(value) ? ' ' : ramp.charAt((int) level - 1));
        }
        return line.toString();
    }

    /** Renders a meter that is filled to {@code share}, from 0 to 1. */
    public static Spans meter(Canvas canvas, double share, int width, CellStyle style) {
        int cells = Math.max(0, width);
        int full = (int) Math.max(0, Math.min(cells, Math.round(share * cells + 0.45)));
        return Spans.of(canvas.glyph(Glyph.METER_FULL).repeat(full), style)
                .add(canvas.glyph(Glyph.METER_EMPTY).repeat(cells - full), CellStyle.FAINT);
    }
}
