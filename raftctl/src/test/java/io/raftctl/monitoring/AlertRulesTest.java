package io.raftctl.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the Prometheus alert rules against the metrics that {@code AlertFaultsIT} has recorded.
 * Also checks the monitoring dashboard.
 */
class AlertRulesTest {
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
                        || HealthAlertsTest.expectedAlerts().contains(alert));
        Promtool.run("", arguments.toArray(String[]::new));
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
        String json = Files.readString(AlertRules.DASHBOARD).replace("$__rate_interval", "1m");
        int queries = 0;
        for (JsonElement panel :
                JsonParser.parseString(json).getAsJsonObject().getAsJsonArray("panels")) {
            for (JsonElement target : panel.getAsJsonObject().getAsJsonArray("targets")) {
                rules.append("  - {record: query%d, expr: %s}\n"
                        .formatted(queries++, target.getAsJsonObject().get("expr")));
            }
        }
        assertThat(queries).isPositive();
        Promtool.run(
                "",
                "check",
                "rules",
                Files.writeString(directory.resolve("queries.yaml"), rules).toString());
    }
}
