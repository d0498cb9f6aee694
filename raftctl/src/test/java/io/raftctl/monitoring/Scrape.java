package io.raftctl.monitoring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A node's response to a request for {@code /metrics}, in the text format of Prometheus. */
public record Scrape(String text) {
    /** Returns the value of each series. A series is a name with its labels, as in the text. */
    Map<String, String> samples() {
        Map<String, String> samples = new TreeMap<>();
        for (String line : text.lines().filter(line -> !line.startsWith("#")).toList()) {
            int blank = line.lastIndexOf(' ');
            samples.put(line.substring(0, blank), line.substring(blank + 1));
        }
        return samples;
    }

    /** Returns the value of a series. In the argument, single quotes stand for double quotes. */
    public double value(String series) {
        String value = samples().get(series.replace('\'', '\"'));
        assertThat(value).as("%s in:%n%s", series, text).isNotNull();
        return Double.parseDouble(requireNonNull(value).replace("Inf", "Infinity"));
    }

    /** Returns the type of each metric by name. */
    public Map<String, String> types() {
        return text.lines()
                .filter(line -> line.startsWith("# TYPE "))
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(words -> words[2], words -> words[3]));
    }

    /** Returns the names of the series, which include suffixes such as {@code _bucket}. */
    public Set<String> names() {
        return AlertRules.metricsIn(String.join(" ", samples().keySet()));
    }
}
