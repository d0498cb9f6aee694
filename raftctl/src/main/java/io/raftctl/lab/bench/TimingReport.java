package io.raftctl.lab.bench;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;

import java.util.List;
import java.util.function.Consumer;

/**
 * Prints the result of a benchmark that takes a few separate measurements, such as failover times.
 * The report shows each measurement and the median.
 *
 * @param op the name of the measured operation
 * @param unit the unit suffix for JSON keys, such as {@code Ms}
 * @param times one or more measurements, in the order taken
 * @param text the lines that follow the workload's name in text output
 * @param more adds further fields to the JSON object
 */
record TimingReport(
        String workload, String op, String unit, List<Long> times, String text, Consumer<Json> more)
        implements Document {
    static long median(List<Long> times) {
        return times.stream().sorted().toList().get(times.size() / 2);
    }

    @Override
    public void text(TextPage page) {
        (workload + ": " + text).lines().forEach(page::line);
    }

    /** Writes the JSON object. The fields that apply only to throughput benchmarks are null. */
    @Override
    public void json(Json json) {
        json.put("op", op).put("workload", workload);
        for (String none : List.of(
                "clients",
                "inflight",
                "sizeBytes",
                "durationMs",
                "ops",
                "opsPerSecond",
                "errors",
                "unknown",
                "latency")) {
            json.nothing(none);
        }
        json.numbers("trials" + unit, times).put("median" + unit, median(times));
        more.accept(json);
    }
}
