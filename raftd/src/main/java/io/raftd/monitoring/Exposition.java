package io.raftd.monitoring;

import io.raftd.metrics.DurationBuckets;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/**
 * Collects the values of one scrape in the text format of Prometheus, version 0.0.4.
 *
 * <p>Scrapes are rare, so the JVM runs this code in its slow interpreter for hours before compiling
 * it. The code therefore does little more than append prepared strings. Prometheus's own library
 * would cost twice as much, because it validates, sorts and escapes every name in each scrape.
 */
final class Exposition {
    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /**
     * For each histogram bucket, the {@code le} label and the text that follows it, up to the
     * count.
     */
    private static final String[] BUCKETS = Arrays.stream(DurationBuckets.bounds())
            .mapToObj(bound -> "le=\"" + plain(bound) + "\"} ")
            .toArray(String[]::new);

    /** The text of each metric. The format requires that the lines of one metric stay together. */
    private final Map<Metric, StringBuilder> texts = new EnumMap<>(Metric.class);

    /**
     * Adds a value. In all methods of this class, {@code labels} holds label names and label values
     * in alternation.
     */
    void gauge(Metric metric, Number value, String... labels) {
        line(text(metric, "gauge"), metric.exportedName(), labels, value);
    }

    void counter(Metric metric, Number value, String... labels) {
        line(text(metric, "counter"), metric.exportedName(), labels, value);
    }

    void summary(Metric metric, long count, double sum, String... labels) {
        totals(text(metric, "summary"), metric, labels, count, sum);
    }

    void histogram(Metric metric, DurationBuckets durations, String... labels) {
        StringBuilder text = text(metric, "histogram");
        StringBuilder series = new StringBuilder(metric.exportedName()).append("_bucket{");
        if (labels.length > 0) {
            appendLabels(series, labels).append(',');
        }
        String start = series.toString();
        long[] counts = durations.counts();
        long count = 0;
        for (int i = 0; i < counts.length; i++) {
            count += counts[i];
            text.append(start).append(BUCKETS[i]).append(count).append('\n');
        }
        totals(text, metric, labels, count, durations.sumSeconds());
    }

    private StringBuilder text(Metric metric, String type) {
        StringBuilder text = texts.get(metric);
        if (text == null) {
            text = new StringBuilder(256).append(metric.header()).append(type).append('\n');
            texts.put(metric, text);
        }
        return text;
    }

    private static void totals(
            StringBuilder text, Metric metric, String[] labels, long count, double sum) {
        line(text, metric.exportedName().concat("_sum"), labels, sum);
        line(text, metric.exportedName().concat("_count"), labels, count);
    }

    private static void line(StringBuilder text, String name, String[] labels, Number value) {
        text.append(name);
        if (labels.length > 0) {
            appendLabels(text.append('{'), labels).append('}');
        }
        text.append(' ')
                .append(Double.isInfinite(value.doubleValue()) ? "+Inf" : value)
                .append('\n');
    }

    private static StringBuilder appendLabels(StringBuilder text, String[] labels) {
        for (int i = 0; i < labels.length; i += 2) {
            String value =
                    labels[i + 1].replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            text.append(i == 0 ? "" : ",")
                    .append(labels[i])
                    .append("=\"")
                    .append(value)
                    .append("\"");
        }
        return text;
    }

    /** Formats a bound without an exponent, because people type the bounds in their queries. */
    private static String plain(double bound) {
        return Double.isInfinite(bound)
                ? "+Inf"
                : BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString();
    }

    @Override
    public String toString() {
        return String.join("", texts.values());
    }
}
