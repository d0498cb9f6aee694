package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.PerformanceSample;
import io.raftctl.dashboard.model.PerformanceSample.Speed;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A quantity that the dashboard measures at each poll, and can draw as a chart. */
record Series(String title, Unit unit, Function<PerformanceSample, @Nullable Number> field) {
    /** The unit of a series. Charts of the same unit that stand side by side share their scale. */
    enum Unit {
        PER_SECOND(10),
        MICROSECONDS(1000),
        COUNT(4);

        /** A latency from which a bar is a warning. Nodes call such a write slow by default. */
        private static final double SLOW_US = 100_000;

        /** The lowest top of a scale. It keeps the noise of an idle cluster small. */
        final double minTop;

        Unit(double minTop) {
            this.minTop = minTop;
        }

        /** Formats the current value, for a title. */
        String value(@Nullable Number value) {
            if (value == null) {
                return "-";
            }
            return this == MICROSECONDS
                    ? Phrases.latency(value.longValue())
                    : ShortText.grouped(Math.round(value.doubleValue()));
        }

        /** Formats a round value of a scale in at most six characters. */
        String label(double value) {
            if (this != MICROSECONDS) {
                return value < 100_000
                        ? ShortText.grouped(Math.round(value))
                        : ShortText.compact(Math.round(value));
            }
            return value < 1e6 ? decimal(value / 1e3) + "ms" : decimal(value / 1e6) + "s";
        }

        private static String decimal(double value) {
            return String.format(Locale.ROOT, "%.1f", value).replace(".0", "");
        }

        CellStyle style(double value) {
            return this == MICROSECONDS && value >= SLOW_US ? CellStyle.WARNING : CellStyle.GOOD;
        }
    }

    static final Series WRITES =
            new Series("Writes per second", Unit.PER_SECOND, PerformanceSample::writesPerSecond);
    static final Series REQUESTS = new Series(
            "Requests per second", Unit.PER_SECOND, PerformanceSample::requestsPerSecond);
    static final Series WRITE_LATENCY =
            new Series("Write latency, p99", Unit.MICROSECONDS, PerformanceSample::writeP99Us);
    static final Series READ_LATENCY =
            new Series("Read latency", Unit.MICROSECONDS, PerformanceSample::readUs);
    static final Series LOCKS = new Series("Locks held", Unit.COUNT, PerformanceSample::locks);
    static final Series WAITERS =
            new Series("Clients waiting", Unit.COUNT, PerformanceSample::lockWaiters);

    static Series fsyncs(NodeItem node) {
        return of("Fsync p99, " + node.name(), Unit.MICROSECONDS, node, Speed::fsyncP99Us);
    }

    static Series lags(NodeItem node) {
        return of("Lag, " + node.name(), Unit.COUNT, node, Speed::lag);
    }

    static Series requests(NodeItem node) {
        return of(
                "Requests per second, " + node.name(),
                Unit.PER_SECOND,
                node,
                Speed::requestsPerSecond);
    }

    static Series roundTrips(NodeItem from, String to) {
        return of(
                "To " + to,
                Unit.MICROSECONDS,
                from,
                speed -> speed.roundTripsUs().get(to));
    }

    private static Series of(
            String title, Unit unit, NodeItem node, Function<Speed, @Nullable Number> field) {
        String key = node.key();
        return new Series(title, unit, sample -> {
            Speed speed = sample.nodes().get(key);
            return speed == null ? null : field.apply(speed);
        });
    }

    Series named(String name) {
        return new Series(name, unit, field);
    }

    /** Returns the value at the latest poll, or null if that poll did not measure it. */
    @Nullable
    Number now(DashboardState state) {
        List<PerformanceSample> samples = state.samples();
        return samples.isEmpty() ? null : field.apply(samples.getLast());
    }
}
