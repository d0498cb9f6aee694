package io.raftd.benchmarks;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A table that collects each round's measurements. A cell shows their median, and as the spread
 * half the distance between the lowest and the highest.
 */
final class Figures {
    private final String heading;
    private final Set<String> columns = new LinkedHashSet<>();
    private final Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();

    Figures(String heading) {
        this.heading = heading;
    }

    void add(String row, String column, double value) {
        System.err.println(column + ": " + heading + ": " + row + ": " + format(value));
        columns.add(column);
        rows.computeIfAbsent(row, r -> new LinkedHashMap<>())
                .computeIfAbsent(column, c -> new ArrayList<>())
                .add(value);
    }

    String markdown() {
        StringBuilder text = new StringBuilder("| " + heading + " | " + String.join(" | ", columns)
                + " |\n|---|" + "--:|".repeat(columns.size()) + "\n");
        rows.forEach((row, cells) -> {
            text.append("| ").append(row).append(" |");
            for (String column : columns) {
                List<Double> values = cells.get(column);
                text.append(values == null ? " |" : " " + cell(values) + " |");
            }
            text.append('\n');
        });
        return text.toString();
    }

    private static String cell(List<Double> values) {
        double median = median(values);
        if (values.size() == 1 || median == 0) {
            return format(median);
        }
        double spread = (Collections.max(values) - Collections.min(values)) / 2;
        return format(median) + " ±" + Math.round(100 * spread / median) + "%";
    }

    static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    /** Keeps three digits, because the others are noise. */
    private static String format(double value) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(3));
        return value >= 100
                ? String.format(Locale.ROOT, "%,d", rounded.longValue())
                : rounded.stripTrailingZeros().toPlainString();
    }
}
