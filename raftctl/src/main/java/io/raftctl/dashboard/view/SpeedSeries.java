package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Sparkline;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.PerformanceSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of one measured quantity, such as a node's fsync latency, over the last minute. The
 * dashboard draws these values as a bar chart.
 */
record SpeedSeries(
        String name, DashboardState state, Function<PerformanceSample, @Nullable Number> field) {
    private static final long WINDOW_MS = 60_000;
    private static final int MAX_BARS = 60;
    private static final int NAME_WIDTH = 20;
    private static final String NUMBERS = "%8s%8s";
    private static final int NUMBERS_WIDTH = 16;

    /**
     * A latency bar of full height stands for at least this latency. Without this minimum, the
     * small variations of a fast cluster would look like large spikes.
     */
    private static final double MIN_SCALE_US = 10_000;

    static SpeedSeries reads(DashboardState state) {
        return new SpeedSeries("linearizable read", state, PerformanceSample::readUs);
    }

    static SpeedSeries fsyncs(NodeItem node) {
        return of("fsync p99", node, PerformanceSample.Speed::fsyncP99Us);
    }

    static SpeedSeries ops(NodeItem node) {
        return of("ops/s", node, PerformanceSample.Speed::opsPerSecond);
    }

    private static SpeedSeries of(
            String name, NodeItem node, Function<PerformanceSample.Speed, @Nullable Number> field) {
        String key = node.key();
        return new SpeedSeries(name + " of " + node.name(), node.dashboard(), sample -> {
            PerformanceSample.Speed speed = sample.nodes().get(key);
            return speed == null ? null : field.apply(speed);
        });
    }

    /** Returns the latency of reads, followed by the fsync latency of each node. */
    static List<SpeedSeries> latencies(DashboardState state, List<NodeItem> nodes) {
        return Stream.concat(Stream.of(reads(state)), nodes.stream().map(SpeedSeries::fsyncs))
                .toList();
    }

    /** Shows each latency on one line, with its bars, its current value and its worst value. */
    static TextBlock block(Canvas canvas, String heading, List<SpeedSeries> latencies) {
        int free = canvas.columns() - 2 - NUMBERS_WIDTH;
        int longest = latencies.stream()
                .mapToInt(each -> canvas.width(each.name) + 2)
                .max()
                .orElse(0);
        int names = Math.max(NAME_WIDTH, Math.min(longest, free / 2));
        int bars = Math.max(0, Math.min(MAX_BARS, free - names));
        TextBlock block = new TextBlock(TextBlock.pad(canvas, heading, 2 + names + bars)
                + String.format(Locale.ROOT, NUMBERS, "NOW", "WORST"));
        for (SpeedSeries each : latencies) {
            block.add(
                    TextBlock.pad(canvas, each.name, names)
                            + each.latencyBars(canvas, bars)
                            + String.format(
                                    Locale.ROOT,
                                    NUMBERS,
                                    ShortText.micros(each.now()),
                                    ShortText.micros(each.max())),
                    CellStyle.PLAIN);
        }
        return block;
    }

    String latencyBars(Canvas canvas, int count) {
        return bars(canvas, count, MIN_SCALE_US);
    }

    /**
     * Returns a line of bars. A bar of full height stands for the largest value or for
     * {@code minScale}, whichever is greater.
     */
    String bars(Canvas canvas, int count, double minScale) {
        List<@Nullable Double> values = values(count);
        return Sparkline.of(
                values, Math.max(minScale, Sparkline.max(values)), canvas.glyph(Glyph.RAMP));
    }

    /** Returns the value at the latest poll, or null if that poll did not measure the quantity. */
    @Nullable
    Double now() {
        Number value = field.apply(latest());
        return value == null ? null : (Double) value.doubleValue();
    }

    /** Returns the largest value, or null if none was measured. */
    @Nullable
    Double max() {
        return values(1).get(0);
    }

    private PerformanceSample latest() {
        return state.samples().get(state.samples().size() - 1);
    }

    /**
     * Divides the minute into {@code count} intervals and returns the largest value in each, oldest
     * first. If no poll falls into an interval, the interval gets the value of the preceding poll.
     */
    List<@Nullable Double> values(int count) {
        List<PerformanceSample> samples = state.samples();
        long startMs = latest().timeMs() - WINDOW_MS;
        List<@Nullable Double> values = new ArrayList<>();
        int next = 0;
        while (samples.get(next).timeMs() <= startMs) {
            next++;
        }
        for (int i = 1; i <= count; i++) {
            int first = next;
            while (next < samples.size()
                    && samples.get(next).timeMs() <= startMs + WINDOW_MS * i / count) {
                next++;
            }
            values.add(samples.subList(Math.max(0, Math.min(first, next - 1)), next).stream()
                    .flatMap(sample -> Stream.ofNullable(field.apply(sample)))
                    .map(Number::doubleValue)
                    .max(Double::compare)
                    .orElse(null));
        }
        return values;
    }
}
