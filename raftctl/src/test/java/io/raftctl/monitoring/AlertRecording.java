package io.raftctl.monitoring;

import static java.util.Objects.requireNonNull;

import io.raftctl.e2e.Launchers;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Converts the metrics scraped from a real cluster into a test for one alert rule. Prometheus's
 * checker, promtool, runs that test. The values stay as they were scraped, but each round of
 * scrapes counts as one minute. The test keeps only the metrics that the rule uses.
 */
public final class AlertRecording {
    static final Path DIRECTORY = Launchers.ROOT.resolve("raftctl/src/test/resources/alerts");

    private final String alert;
    private final Set<String> metrics;
    private final List<Map<String, String>> minutes = new ArrayList<>();
    private final StringBuilder expectations = new StringBuilder();

    public AlertRecording(String alert) throws IOException {
        this.alert = alert;
        metrics = AlertRules.metricsIn(requireNonNull(AlertRules.read().get(alert), alert));
    }

    /** Adds one minute, given each node's scrape. The scrape of a node that is down is empty. */
    public void add(Map<String, Scrape> scrapes) {
        Map<String, String> minute = new HashMap<>();
        scrapes.forEach((node, scrape) -> {
            String target = "{job=\"raftd\",instance=\"" + node + "\"";
            Map<String, String> samples = scrape.samples();
            minute.put("up" + target + "}", samples.isEmpty() ? "0" : "1");
            samples.forEach((series, value) -> {
                String[] parts = series.split("\\{", 2);
                if (metrics.contains(parts[0])) {
                    minute.put(
                            parts[0] + target + (parts.length == 1 ? "}" : "," + parts[1]), value);
                }
            });
        });
        minutes.add(minute);
    }

    /** States whether the alert must fire in the minute that was added last. */
    public void expect(boolean firing) {
        expectations
                .append("      - expr: group(ALERTS{alertname=\"" + alert
                        + "\",alertstate=\"firing\"})\n")
                .append("        eval_time: " + (minutes.size() - 1) + "m\n")
                .append("        exp_samples: " + (firing ? "[{value: 1}]" : "[]") + "\n");
    }

    /**
     * Writes the rule test and runs it. With {@code -Dupdate}, the new test replaces the checked-in
     * test.
     */
    public void check(String fault) throws IOException {
        Path directory =
                TestRun.updates() ? DIRECTORY : Launchers.ROOT.resolve("raftctl/target/alerts");
        StringBuilder yaml = new StringBuilder("# Recorded by AlertFaultsIT. Do not edit.\n")
                .append("rule_files: [" + directory.relativize(AlertRules.FILE) + "]\n")
                .append("tests:\n  - interval: 1m\n    promql_expr_test:\n")
                .append(expectations)
                .append("    input_series:\n");
        minutes.stream()
                .flatMap(minute -> minute.keySet().stream())
                .distinct()
                .sorted()
                .forEach(series -> yaml.append("      - series: " + series + "\n        values: "
                        + values(series) + "\n"));
        Path file = Files.createDirectories(directory).resolve(alert + "-" + fault + ".yaml");
        Promtool.run("", "test", "rules", Files.writeString(file, yaml).toString());
    }

    /**
     * Lists the values in promtool's notation, in which {@code 7+0x2} means the value 7 followed by
     * two repetitions.
     */
    private String values(String series) {
        List<String> words = new ArrayList<>();
        int end = 0;
        while (end < minutes.size()) {
            int start = end;
            String value = minutes.get(start).get(series);
            while (end < minutes.size()
                    && Objects.equals(value, minutes.get(end).get(series))) {
                end++;
            }
            int more = end - start - 1;
            words.add(
                    value == null
                            ? "stale" + " _".repeat(more)
                            : more == 0 ? value : value + "+0x" + more);
        }
        return String.join(" ", words).replaceAll("(.{60,}?) ", "$1\n          ");
    }
}
