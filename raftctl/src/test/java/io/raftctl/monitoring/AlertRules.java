package io.raftctl.monitoring;

import io.raftctl.e2e.Launchers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the Prometheus alert rules that are shipped with raftd. */
public final class AlertRules {
    public static final Path FILE =
            Launchers.ROOT.resolve("raftctl/src/dist/monitoring/alerts.yaml");
    public static final Path DASHBOARD = FILE.resolveSibling("grafana.json");
    public static final Path MANUAL = Launchers.ROOT.resolve("raftctl/docs/monitoring.md");

    private static final Pattern METRIC = Pattern.compile("\\b(raftd|jvm|process)_\\w+");

    private AlertRules() {}

    /** Returns the text of each rule by the name of its alert. */
    static Map<String, String> read() throws IOException {
        return Stream.of(Files.readString(FILE).split("- alert: ", -1))
                .skip(1)
                .collect(Collectors.toMap(
                        rule -> rule.substring(0, rule.indexOf('\n')), rule -> rule));
    }

    /** Returns the names of the metrics that a text mentions. */
    public static Set<String> metricsIn(String text) {
        return METRIC.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}
