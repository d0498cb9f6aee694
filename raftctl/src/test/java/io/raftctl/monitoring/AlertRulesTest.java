package io.raftctl.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the Prometheus alert rules against the metrics that {@code AlertFaultsIT} has recorded.
 * Also checks the monitoring dashboard.
 */
@Tag("slow")
class AlertRulesTest {
    /** This alert takes hours, so it has a test instead of a recording. */
    private static final String CLUSTER_CHANGED = "RaftdClusterChanged";

    /** This alert is about Prometheus' list of targets, which no fault of a node changes. */
    private static final String NO_TARGETS = "RaftdNoTargets";

    @Test
    void promtoolAcceptsTheRules() throws IOException {
        Promtool.run("", "check", "rules", "--lint-fatal", AlertRules.FILE.toString());
    }

    @Test
    void eachAlertFiresDuringItsFaultAndIsSilentBeforeAndAfter() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("test", "rules"));
        try (Stream<Path> files = Files.list(AlertRecording.DIRECTORY)) {
            files.forEach(file -> arguments.add(file.toString()));
        }
        assertThat(AlertRules.read().keySet())
                .isNotEmpty()
                .allMatch(alert -> arguments.toString().contains("/" + alert + "-")
                        || HealthAlertsTest.expectedAlerts().contains(alert)
                        || alert.equals(CLUSTER_CHANGED)
                        || alert.equals(NO_TARGETS));
        Promtool.run("", arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @EnumSource
    void recordingsHoldAtEachScrapeInterval(ScrapeInterval interval, @TempDir Path directory)
            throws IOException {
        try (Stream<Path> files = Files.list(AlertRecording.DIRECTORY)) {
            for (Path file : files.toList()) {
                interval.check(Files.readString(file), directory.resolve(file.getFileName()));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void busyLeaderIsStalledOnlyWhileItAppliesNothing(
            ScrapeInterval interval, @TempDir Path directory) throws IOException {
        interval.check("""
            tests:
              - interval: 1m
                promql_expr_test:
                  - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
                    eval_time: 10m
                  - expr: group(ALERTS{alertname="RaftdStalled",alertstate="firing"})
                    eval_time: 12m
                    exp_samples: [{value: 1}]
                  - expr: ALERTS
                    eval_time: 15m
                input_series:
                  - series: up{job="raftd"}
                    values: 1+0x15
                  - series: raftd_is_leader
                    values: 1+0x15
                  - series: raftd_last_index
                    values: 8+100x15
                  - series: raftd_applied_index
                    values: 0+100x10 1000+0x3 1500
            """, directory.resolve("test.yaml"));
    }

    /** One job loses a target, and later its last one. The other job does so at minute 100. */
    @ParameterizedTest
    @EnumSource
    void jobWithoutTargetsIsReported(ScrapeInterval interval, @TempDir Path directory)
            throws IOException {
        interval.check("""
            tests:
              - interval: 1m
                promql_expr_test:
                  - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
                    eval_time: 19m
                  - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
                    eval_time: 25m
                    exp_samples: [{labels: '{alertname="%1$s",job="raftd-a"}', value: 1}]
                  - expr: ALERTS
                    eval_time: 90m
                  - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
                    eval_time: 105m
                    exp_samples: [{labels: '{alertname="%1$s",job="raftd-b"}', value: 1}]
                  - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
                    eval_time: 200m
                    exp_samples: [{labels: '{alertname="%1$s"}', value: 1}]
                input_series:
                  - series: up{job="raftd-a",instance="n1"}
                    values: 1+0x10 stale
                  - series: up{job="raftd-a",instance="n2"}
                    values: 1+0x20 stale
                  - series: up{job="raftd-b",instance="n1"}
                    values: 1+0x100 stale
                  - series: up{job="other"}
                    values: 1+0x200
            """.formatted(NO_TARGETS), directory.resolve("test.yaml"));
    }

    /** The old cluster runs for 20 minutes, and the new one starts two hours later. */
    @Test
    void newClusterIsReportedForAnHour(@TempDir Path directory) throws IOException {
        String test = """
            rule_files: [%s]
            tests:
              - interval: 1m
                promql_expr_test:
                  - expr: count_over_time(ALERTS[1d])
                    eval_time: 139m
                  - expr: sum(count_over_time(ALERTS{alertname="%s",alertstate="firing"}[1d]))
                    eval_time: 220m
                    exp_samples: [{value: 60}]
                input_series:
                  - series: up{job="raftd"}
                    values: 1+0x220
                  - series: raftd_cluster_info{job="raftd",cluster_id="old"}
                    values: 1+0x20
                  - series: raftd_cluster_info{job="raftd",cluster_id="new"}
                    values: _x140 1+0x80
            """.formatted(AlertRules.FILE, CLUSTER_CHANGED);
        Promtool.run(
                "",
                "test",
                "rules",
                Files.writeString(directory.resolve("test.yaml"), test).toString());
    }

    /**
     * Without a minimum step, Grafana assumes scrapes every 15 s, and takes rates over a minute.
     */
    @Test
    void ratesOfTheDashboardSpanSeveralScrapes() throws IOException {
        assertThat(dashboardQueries())
                .filteredOn(query -> query.get("expr").getAsString().contains("rate("))
                .isNotEmpty()
                .allSatisfy(query -> {
                    assertThat(query.get("expr").getAsString()).contains("[$__rate_interval]");
                    assertThat(query.get("interval")).hasToString("\"1m\"");
                });
    }

    @Test
    void manualListsEachAlertWithItsCommand() throws IOException {
        assertThat(Files.readAllLines(AlertRules.MANUAL))
                .filteredOn(line -> line.startsWith("| `Raftd"))
                .map(row -> row.replaceFirst("\\| `(\\w+)`.*`(raftctl .*)` \\|", "$1 $2"))
                .containsExactlyInAnyOrderElementsOf(AlertRules.read().values().stream()
                        .map(rule -> rule.replaceFirst("(?s)\n.*\"next: (raftctl .*?)\".*", " $1"))
                        .toList());
    }

    @Test
    void promtoolAcceptsTheQueriesOfTheDashboard(@TempDir Path directory) throws IOException {
        StringBuilder rules = new StringBuilder("groups:\n- name: dashboard\n  rules:\n");
        int queries = 0;
        for (JsonObject query : dashboardQueries()) {
            rules.append("  - {record: query%d, expr: %s}\n"
                    .formatted(queries++, query.get("expr"))
                    .replace("$__rate_interval", "4m"));
        }
        assertThat(queries).isPositive();
        Promtool.run(
                "",
                "check",
                "rules",
                Files.writeString(directory.resolve("queries.yaml"), rules).toString());
    }

    private static List<JsonObject> dashboardQueries() throws IOException {
        return JsonParser.parseString(Files.readString(AlertRules.DASHBOARD))
                .getAsJsonObject()
                .getAsJsonArray("panels")
                .asList()
                .stream()
                .flatMap(panel ->
                        panel.getAsJsonObject().getAsJsonArray("targets").asList().stream())
                .map(JsonElement::getAsJsonObject)
                .toList();
    }
}
