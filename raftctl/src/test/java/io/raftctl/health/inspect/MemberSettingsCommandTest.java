package io.raftctl.health.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.wire.Diagnostics;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SettingInfo;
import io.raftd.protocol.wire.SettingInfo.Agreement;
import io.raftd.protocol.wire.SettingInfo.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests {@code member settings} on a cluster whose node n3 has other settings. */
class MemberSettingsCommandTest {
    private final FakeCluster cluster = new FakeCluster()
            .on(
                    Request.OpCase.DIAGNOSE,
                    (node, request, body) ->
                            Answer.of(Response.newBuilder().setDiagnostics(settings(node.id()))));

    private static Diagnostics.Builder settings(String id) {
        Diagnostics.Builder report = Diagnostics.newBuilder();
        if (id.equals("n3")) {
            return report.addEffective(setting("id", id).setSource(Source.FLAG))
                    .addEffective(setting("heartbeat", "100ms"))
                    .addEffective(setting("keep-log", "24h").setSource(Source.FILE));
        }
        return report.addEffective(setting("id", id).setSource(Source.FLAG))
                .addEffective(setting("heartbeat", "3s")
                        .setAgreement(Agreement.SHOULD)
                        .setSource(Source.FILE)
                        .setPlace("/etc/raftd.toml:4"))
                .addEffective(setting("autopilot", "true")
                        .setAgreement(Agreement.SHOULD)
                        .setSource(Source.FLAG))
                .addEffective(setting("insecure", "false"))
                .addEffective(setting("keep-log", "24h"))
                .addEffective(setting("pid-file", ""));
    }

    private static SettingInfo.Builder setting(String name, String value) {
        return SettingInfo.newBuilder().setName(name).setValue(value);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void showsFirstWhatShouldAgreeButDiffers() {
        assertThat(cluster.cli().run("member", "settings").out()).isEqualTo("""
                These settings differ, but should be the same on all nodes:
                SETTING    n1           n2           n3
                autopilot  true (flag)  true (flag)  false (default)
                heartbeat  3s (file)    3s (file)    100ms (default)

                These settings are allowed to differ:
                SETTING  n1         n2         n3
                id       n1 (flag)  n2 (flag)  n3 (flag)

                These settings are the same:
                SETTING   FROM           VALUE
                insecure  default        false
                keep-log  default, file  24h
                """);
    }

    @Test
    void wideAddsPlacesAndSettingsWithoutAValue() {
        assertThat(cluster.cli().run("member", "settings", "n2", "-o", "wide").out())
                .startsWith("SETTING ")
                .containsPattern("heartbeat +/etc/raftd.toml:4 +3s")
                .containsPattern("pid-file +default +-");
    }

    @Test
    void jsonHasEachNodesValueAndSource() {
        assertThat(cluster.cli().run("member", "settings", "-o", "json").out())
                .contains(
                        "{\"name\":\"heartbeat\",\"agreement\":\"should\",\"differs\":true,",
                        "{\"node\":\"n1\",\"value\":\"3s\",\"source\":\"file\","
                                + "\"place\":\"/etc/raftd.toml:4\"}",
                        "{\"node\":\"n3\",\"value\":\"n3\",\"source\":\"flag\",\"place\":null}");
    }
}
