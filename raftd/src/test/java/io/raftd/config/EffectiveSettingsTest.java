package io.raftd.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.wire.SettingInfo;
import io.raftd.protocol.wire.SettingInfo.Agreement;
import io.raftd.protocol.wire.SettingInfo.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a node describes the settings with which it runs. */
class EffectiveSettingsTest {
    private static SettingValues values(String options, Map<String, String> environment) {
        Flags.Invocation invocation = new Flags("1")
                .parse(("--id n1 --listen 127.0.0.1:7001 --data d " + options).split(" +"));
        return SettingValues.of(invocation.flags(), environment, invocation.config());
    }

    private static List<SettingInfo> describe(SettingValues values) {
        return new EffectiveSettings(values, DaemonConfig.of(values), null).list();
    }

    private static SettingInfo find(SettingValues values, String name) {
        return describe(values).stream()
                .filter(setting -> setting.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String value(String options, String name) {
        return find(values(options, Map.of()), name).getValue();
    }

    @Test
    void equalValuesHaveEqualTexts() {
        assertThat(value("--election-timeout 1000ms", "election-timeout")).isEqualTo("1s");
        assertThat(value("--history 1.5h", "history")).isEqualTo("90m");
        assertThat(value("--token-ttl 0s", "token-ttl")).isEqualTo("0");
        assertThat(value("--max-request 1.5MiB", "max-request")).isEqualTo("1536KiB");
        assertThat(value("--max-txn-ops 1_024", "max-txn-ops")).isEqualTo("1024");
        assertThat(value("--log-level WARN", "log-level")).isEqualTo("warn");
        assertThat(value("--autopilot", "autopilot")).isEqualTo("true");
    }

    @Test
    void defaultsReadAsInTheHelp() {
        for (Setting setting : Setting.values()) {
            if (setting.fallback() != null) {
                assertThat(value("", setting.key())).isEqualTo(setting.fallback());
            }
        }
    }

    @Test
    void showsADefaultThatAnotherSettingHasLowered() {
        SettingInfo heartbeat = find(values("--election-timeout 150ms", Map.of()), "heartbeat");
        assertThat(heartbeat.getValue()).isEqualTo("50ms");
        assertThat(heartbeat.getMs()).isEqualTo(50);
        assertThat(heartbeat.getSource()).isEqualTo(Source.DEFAULT);
    }

    @Test
    void namesEachSource(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("n.toml"), "\nhistory = \"1h\"\n");
        SettingValues values = values("--config " + file, Map.of("RAFTD_LOG_LEVEL", "debug"));
        assertThat(find(values, "history").getSource()).isEqualTo(Source.FILE);
        assertThat(find(values, "history").getPlace()).isEqualTo(file + ":2");
        assertThat(find(values, "log-level").getSource()).isEqualTo(Source.ENVIRONMENT);
        assertThat(find(values, "id").getSource()).isEqualTo(Source.FLAG);
    }

    @Test
    void reloadChangesOnlyWhatTakesEffect() {
        SettingValues reloaded = values("--leader-priority 9 --log-level warn", Map.of())
                .reloadedFrom(values("--leader-priority 70 --history 1h", Map.of()));
        assertThat(find(reloaded, "leader-priority").getValue()).isEqualTo("70");
        assertThat(find(reloaded, "log-level").getValue()).isEqualTo("info");
        assertThat(find(reloaded, "history").getValue()).isEqualTo("10m");
    }

    /** Every caller may read the shared settings, so none may reveal a path or an address. */
    @Test
    void sharedSettingsNameNoPlace() {
        assertThat(Setting.values())
                .filteredOn(setting -> setting.agreement() != Agreement.OWN)
                .extracting(setting -> String.valueOf(setting.parameter()))
                .isNotEmpty()
                .noneMatch(parameter -> parameter.matches("DIR|FILE|.*HOST.*"));
    }
}
