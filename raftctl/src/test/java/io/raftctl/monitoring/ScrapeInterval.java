package io.raftctl.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs a rule test that has one value a minute as a real Prometheus would see it: scraped at this
 * interval, and never at the very moment of an evaluation.
 */
enum ScrapeInterval {
    QUARTER_MINUTE(4),
    MINUTE(1);

    private static final Pattern VALUES = Pattern.compile("values: (.*(\n {10}.*)*)");
    private static final Pattern TIME = Pattern.compile("eval_time: (\\d+)m");

    private final int perMinute;

    ScrapeInterval(int perMinute) {
        this.perMinute = perMinute;
    }

    /** Checks the section {@code tests} against the shipped rules, and writes it to the file. */
    void check(String yaml, Path file) throws IOException {
        String tests = yaml.substring(yaml.indexOf("tests:"))
                .replace("interval: 1m", "interval: " + 30_000 / perMinute + "ms");
        tests = VALUES.matcher(tests)
                .replaceAll(found -> "values:" + scrape(minutes(found.group(1))));
        // A minute's value has arrived by the end of that minute.
        tests = TIME.matcher(tests).replaceAll("eval_time: $1m60s");
        Files.writeString(
                file,
                "rule_files: [%s]\nevaluation_interval: %ds\n%s"
                        .formatted(AlertRules.FILE, 60 / perMinute, tests));
        Promtool.run("", "test", "rules", file.toString());
    }

    /** Expands promtool's notation, in which {@code 7+1x2} means 7, 8 and 9. NaN is no sample. */
    private static List<Double> minutes(String values) {
        List<Double> minutes = new ArrayList<>();
        for (String word : values.strip().split("\\s+", -1)) {
            String[] parts = (word.contains("x") ? word : word + "+0x0").split("[+x]", -1);
            double first = word.matches("stale|_") ? Double.NaN : Double.parseDouble(parts[0]);
            for (int i = 0; i <= Integer.parseInt(parts[2]); i++) {
                minutes.add(first + i * Double.parseDouble(parts[1]));
            }
        }
        return minutes;
    }

    /** Lets each value move evenly from that of the minute before. */
    private String scrape(List<Double> minutes) {
        StringBuilder samples = new StringBuilder();
        double before = Double.NaN;
        for (double value : minutes) {
            double step = Double.isNaN(before) ? 0 : (value - before) / perMinute;
            for (int left = perMinute - 1; left >= 0; left--) {
                samples.append(" _ ")
                        .append(
                                Double.isNaN(value)
                                        ? "stale"
                                        : String.valueOf(value - left * step));
            }
            before = value;
        }
        return samples.toString();
    }
}
