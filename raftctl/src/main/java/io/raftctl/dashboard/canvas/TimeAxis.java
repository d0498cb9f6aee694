package io.raftctl.dashboard.canvas;

import java.util.List;

/**
 * Maps the recent past to a row of cells, with the present in the last cell. The cells begin at
 * whole multiples of their length, so a picture moves left without changing its shape.
 */
public record TimeAxis(long nowMs, long spanMs, int cells) {
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;
    private static final long DAY_MS = 24 * HOUR_MS;
    private static final List<Integer> DIVISIONS = List.of(7, 6, 5, 4, 3, 2);
    private static final int MIN_LABEL_DISTANCE = 10;

    /** Returns the cell of a time. It is -1 before the first cell, and never after the last. */
    public int cell(long timeMs) {
        double cellMs = (double) spanMs / Math.max(1, cells);
        double age = Math.floor(nowMs / cellMs) - Math.floor(timeMs / cellMs);
        return (int) Math.max(-1, cells - 1 - Math.max(0, age));
    }

    /** Draws labels such as "-60s", "-30s" and "now" in the first row of the canvas. */
    public void drawLabels(Canvas line) {
        long unitMs = spanMs > DAY_MS
                ? DAY_MS
                : spanMs > HOUR_MS ? HOUR_MS : spanMs > 2 * MINUTE_MS ? MINUTE_MS : 1000;
        String unit =
                unitMs == DAY_MS ? "d" : unitMs == HOUR_MS ? "h" : unitMs == MINUTE_MS ? "m" : "s";
        long units = spanMs / unitMs;
        int parts = DIVISIONS.stream()
                .filter(n -> units % n == 0
                        && cells / n >= MIN_LABEL_DISTANCE
                        && (unitMs > 1000 || units / n % 15 == 0))
                .findFirst()
                .orElse(1);
        for (int i = 0; i < parts; i++) {
            String label = "-" + units * (parts - i) / parts + unit;
            line.put(
                    Math.max(0, cells * i / parts - label.length() / 2), 0, label, CellStyle.FAINT);
        }
        line.put(cells - "now".length(), 0, "now", CellStyle.FAINT);
    }
}
