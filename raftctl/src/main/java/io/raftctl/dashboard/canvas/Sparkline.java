package io.raftctl.dashboard.canvas;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Renders a series of numbers as a one-line bar chart. */
public final class Sparkline {
    private Sparkline() {}

    /**
     * Renders the last {@code columns} values, scaled to the largest of them. A null value becomes
     * a space.
     *
     * @param ramp the bar characters, from lowest to highest
     */
    public static String of(List<@Nullable Double> values, int columns, String ramp) {
        List<@Nullable Double> shown =
                values.subList(Math.max(0, values.size() - Math.max(0, columns)), values.size());
        double max = max(shown);
        StringBuilder line = new StringBuilder();
        for (Double value : shown) {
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
