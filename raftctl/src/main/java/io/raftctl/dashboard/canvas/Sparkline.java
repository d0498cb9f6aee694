package io.raftctl.dashboard.canvas;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Renders a series of numbers as a one-line bar chart. */
public final class Sparkline {
    private Sparkline() {}

    /**
     * Renders one bar per value. A null value becomes a space.
     *
     * @param max the value of the highest bar
     * @param ramp the bar characters, from lowest to highest
     */
    public static String of(List<@Nullable Double> values, double max, String ramp) {
        StringBuilder line = new StringBuilder();
        for (Double value : values) {
            line.append(value == null ? ' ' : ramp.charAt(level(value, max, ramp.length())));
        }
        return line.toString();
    }

    private static int level(double value, double max, int levels) {
        if (!(value > 0) || !(max > 0)) {
            return 0;
        }
        return (int) Math.max(1, Math.min(levels - 1, Math.round(value / max * (levels - 1))));
    }

    /** Returns the largest finite value, or 0 if there is none. */
    public static double max(List<@Nullable Double> values) {
        return values.stream()
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .filter(Double::isFinite)
                .max()
                .orElse(0);
    }
}
