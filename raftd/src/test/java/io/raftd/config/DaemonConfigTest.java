package io.raftd.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.logging.LogFormat;
import io.raftd.node.NodeOptions.Listed;
import io.raftd.node.StateBudget;
import io.raftd.text.Advice;
import io.raftd.units.Quantities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/**
 * Tests how raftd builds its configuration from flags, the environment and a file, and how it
 * reports invalid settings.
 */
class DaemonConfigTest {
    private static final String BASE = "--id n1 --listen 127.0.0.1:7001 --data /d";

    @TempDir
    Path directory;

    private static DaemonConfig config(String arguments) {
        return config(arguments, Map.of());
    }

    private static DaemonConfig config(String arguments, Map<String, String> environment) {
        Flags.Invocation invocation = new Flags("1").parse(arguments.split(" +"));
        return DaemonConfig.of(
                SettingValues.of(invocation.flags(), environment, invocation.config()));
    }

    private static String refusal(String arguments) {
        ExitException e =
                catchThrowableOfType(ExitException.class, () -> config(arguments, Map.of()));
        assertThat(e).as(arguments).isNotNull();
        assertThat(e.code()).isEqualTo(ExitCode.USAGE);
        return String.valueOf(e.getMessage());
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("raftd.toml"), text);
    }

    @Test
    void zoneIsOptionalAndHasTheFormOfAnId() {
        assertThat(config(BASE + " --join 127.0.0.1:7002").zone()).isEmpty();
        assertThat(config(BASE + " --join 127.0.0.1:7002 --zone eu-west-1a").zone())
                .isEqualTo("eu-west-1a");
        assertThat(refusal(BASE + " --join 127.0.0.1:7002 --zone rack/1"))
                .contains("'rack/1' is not a valid zone");
    }

    @Test
    void appliesDefaults() {
        DaemonConfig c = config(BASE + " --join 127.0.0.1:7002");
        assertThat(c.id()).isEqualTo("n1");
        assertThat(c.addresses().advertise()).isEqualTo(c.listen());
        assertThat(c.timing().electionTimeout()).isEqualTo(Duration.ofSeconds(1));
        assertThat(c.timing().heartbeat()).isEqualTo(Duration.ofMillis(100));
        assertThat(c.limits().segmentSize()).isEqualTo(64 << 20);
        assertThat(c.limits().maxRequest()).isEqualTo(1536 << 10);
        assertThat(c.etcd()).isTrue();
        assertThat(c.limits().state())
                .isEqualTo(StateBudget.of(0, Runtime.getRuntime().maxMemory()));
        assertThat(c.logging().level()).isEqualTo(Level.INFO);
        assertThat(c.logging().format()).isEqualTo(LogFormat.TEXT);
        assertThat(c.markers().pidFile()).isNull();
        assertThat(c.seeds().join()).hasSize(1);
        assertThat(c.seeds().bootstrap()).isEmpty();
    }

    @Test
    void parsesEveryFlag() {
        DaemonConfig c = config("--id=n1 --listen=127.0.0.1:7001 --data=/d"
                + " --advertise=localhost:7001 --bootstrap=n1=localhost:7001,n2=h:2,n3=[::1]:3"
                + " --election-timeout=300ms --heartbeat=50ms --segment-size=64KiB"
                + " --max-request=7MiB --max-state=2GiB --log-level=DEBUG --log-format=json"
                + " --pid-file=/p --ready-file=/r --insecure --enable-fault-injection");
        assertThat(c.addresses().advertise()).hasToString("localhost:7001");
        assertThat(c.seeds().bootstrap())
                .containsExactly(
                        new Listed("n1", "localhost:7001"),
                        new Listed("n2", "h:2"),
                        new Listed("n3", "[::1]:3"));
        assertThat(c.timing().electionTimeout()).isEqualTo(Duration.ofMillis(300));
        assertThat(c.timing().heartbeat()).isEqualTo(Duration.ofMillis(50));
        assertThat(c.limits().segmentSize()).isEqualTo(64 << 10);
        assertThat(c.limits().maxRequest()).isEqualTo(7 << 20);
        assertThat(c.limits().state().requestedBytes()).isEqualTo(2L << 30);
        assertThat(c.limits().state().chosen()).isTrue();
        assertThat(c.logging().level()).isEqualTo(Level.DEBUG);
        assertThat(c.logging().format()).isEqualTo(LogFormat.JSON);
        assertThat(c.markers().readyFile()).isEqualTo(Path.of("/r"));
        assertThat(c.faultInjection()).isTrue();
        assertThat(config(BASE).faultInjection()).isFalse();
    }

    @Test
    void faultInjectionRequiresLoopback() {
        String open = "--id n1 --listen 0.0.0.0:7001 --advertise h:7001 --data /d --insecure";
        assertThat(config(open).faultInjection()).isFalse();
        assertThat(refusal(open + " --enable-fault-injection"))
                .isEqualTo("--enable-fault-injection needs a loopback address,"
                        + " not 0.0.0.0:7001; next: --listen 127.0.0.1:7001");
    }

    @Test
    void advertisesAddressFromBootstrapList() {
        DaemonConfig c = config(BASE + " --bootstrap n1=localhost:7001,n2=h:2");
        assertThat(c.addresses().advertise()).hasToString("localhost:7001");
    }

    @Test
    void memberPrefersListenPortToBootstrapPort() {
        String options = "--id n1 --listen 127.0.0.1:7009 --data /d --bootstrap n1=127.0.0.1:7001";
        assertThat(config(options).address(false)).hasToString("127.0.0.1:7001");
        assertThat(config(options).address(true)).hasToString("127.0.0.1:7009");
        DaemonConfig forwarded = config(options + " --advertise 127.0.0.1:7001");
        assertThat(forwarded.address(true)).hasToString("127.0.0.1:7001");
    }

    @Test
    void shortElectionTimeoutShortensDefaultHeartbeat() {
        assertThat(config(BASE + " --election-timeout 150ms").timing().heartbeat())
                .isEqualTo(Duration.ofMillis(50));
    }

    @Test
    void precedenceIsFlagEnvironmentFileDefault() throws IOException {
        String file = BASE + " --config " + file("log-level = \"warn\"\n");
        Map<String, String> environment = Map.of(SettingValues.LOG_LEVEL_VARIABLE, "debug");
        assertThat(config(file).logging().level()).isEqualTo(Level.WARN);
        assertThat(config(file, environment).logging().level()).isEqualTo(Level.DEBUG);
        assertThat(config(file + " --log-level error", environment).logging().level())
                .isEqualTo(Level.ERROR);
        assertThat(config(file, Map.of(SettingValues.LOG_LEVEL_VARIABLE, ""))
                        .logging()
                        .level())
                .isEqualTo(Level.WARN);
    }

    @Test
    void optionsMayPrecedeCheck() throws IOException {
        Path file = file("id = \"n1\"");
        assertThat(config("--config " + file + " --data /d check --listen 127.0.0.1:7001"))
                .isEqualTo(config(BASE));
    }

    @Test
    void warnsOfIgnoredVariables() {
        Map<String, String> environment =
                Map.of("RAFTD_ID", "n1", "RAFTD_DATA", "/d", "RAFTD_LOG_LEVEL", "info");
        assertThat(SettingValues.of(Map.of(Setting.ID, "n1"), environment, null).warnings())
                .containsExactly(Advice.of("the variable RAFTD_DATA is ignored", "use --data"));
    }

    @Test
    void readsSettingsFromFile() throws IOException {
        Path file = file("""
                id = "n1"
                listen = "127.0.0.1:7001"
                data = "/d"
                bootstrap = ["n1=127.0.0.1:7001", "n2=127.0.0.1:7002"]
                max-request = 2048
                insecure = true
                """);
        DaemonConfig c = config("--config " + file);
        assertThat(c.seeds().bootstrap()).hasSize(2);
        assertThat(c.limits().maxRequest()).isEqualTo(2048);
    }

    @Test
    void etcdCanBeTurnedOff() throws IOException {
        String node = "--id n1 --listen 127.0.0.1:7001 --data /d ";
        String off = node + "--config " + file("etcd = false\n");
        assertThat(config(node + "--etcd=false").etcd()).isFalse();
        assertThat(config(off).etcd()).isFalse();
        assertThat(config(off + " --etcd").etcd()).isTrue();
    }

    @Test
    void fileErrorsIncludeLineNumber() throws IOException {
        String file = "--config " + file("id = \"n1\"\nelection-timout = \"1s\"\n");
        assertThat(refusal(file)).contains("raftd.toml:2: no setting 'election-timout'");
        file("id = \"n1\nlisten = 3\n");
        assertThat(refusal(file)).contains("raftd.toml:1");
        file("id = \"n1\"\n[log]\nlevel = \"info\"\n");
        assertThat(refusal(file)).contains("raftd.toml:2: unknown table [");
        file("id = 1.5\n");
        assertThat(refusal(file)).contains("raftd.toml:1: id must be a quoted string");
        file("id = \"n1\"\nlisten = \"127.0.0.1:7001\"\ndata = \"/d\"\nmax-request = \"huge\"\n");
        assertThat(refusal(file)).contains("raftd.toml:4: max-request: 'huge' is not a size");
        assertThat(refusal("--config /no/such.toml")).contains("No such file");
        assertThat(refusal("--config " + directory)).contains("--config");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "--no-such-flag | no option '--no-such-flag'",
                "stray | unexpected argument 'stray'",
                "--data-dir=/d | --data is given twice",
                "--dta=/d | no option '--dta'; next: --data",
                "raftd.toml | next: --config raftd.toml",
                "--id | --id needs a value; next: --id NAME",
                "--id n2 | --id is given twice",
                "--metrics-listen 127.0.0.1:7001 | same port as --listen",
                "--election-timeout 1 | --election-timeout: '1' has no unit; next: 1s",
                "--election-timeout 1,5s | is not a duration",
                "--election-timeout -1s | is not a duration",
                "--segment-size 999999999999GiB | too large",
                "--election-timeout 10ms | from 20ms to 10m",
                "--election-timeout 11m | from 20ms to 10m",
                "--heartbeat 0ms | --heartbeat: '0ms' is out of range",
                "--heartbeat 400ms | 1ms to 333ms (a third of the election timeout)",
                "--segment-size 1KiB | out of range; next: use a value from 64KiB to 1GiB",
                "--segment-size 2GiB | is out of range",
                "--segment-size 64XB | is not a size",
                "--max-request 0 | '0' is out of range; next: use a value from 1KiB to 7MiB",
                "--max-request 8MiB | is out of range",
                "--log-level loud | --log-level: 'loud' is not a valid value; next: error, warn",
                "--log-format xml | --log-format: 'xml' is not a valid value; next: text or json",
                "--advertise here | --advertise: 'here' has no port",
                "--advertise [fe80::1%eth0]:1 | refers to a local interface",
                "--advertise 0.0.0.0:7001 | --advertise 0.0.0.0:7001 is a wildcard address",
                "--bootstrap n2=h:2 | --bootstrap does not list this node, n1",
                "--bootstrap n1 | 'n1' is not of the form ID=HOST:PORT",
                "--bootstrap n1=h:1,n1=h:2 | n1 is listed twice",
                "--bootstrap n1=h:1,n2=h:1 | h:1 is listed twice",
                "--bootstrap n1=h:1,-x=h:2 | '-x' is not a valid node id",
                "--bootstrap n1=h:1,,n3=h:3 | has an empty item",
                "--bootstrap n1=h:0 | port outside the range 1 to 65535",
                "--bootstrap n1=h:1 --advertise g:1 | lists n1 at h:1, but --advertise is g:1",
                "--bootstrap n1=h:1 --join h:2 | cannot be used together",
                "--join h | --join: 'h' has no port"
            })
    void rejectsInvalidFlags(String arguments, String message) {
        assertThat(refusal(BASE + " " + arguments)).contains(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "--listen 127.0.0.1:7001 --data /d | --id is missing",
                "--id n1 --data /d | --listen is missing",
                "--id n1 --listen 127.0.0.1:7001 | --data is missing",
                "--id n/1 --listen 127.0.0.1:7001 --data /d | 'n/1' is not a valid node id",
                "--id n1 --listen 7001 --data /d | --listen: '7001' has no host",
                "--id n1 --listen nobody.invalid:7001 --data /d | unknown host nobody.invalid",
                "--id n1 --listen 192.0.2.1:7001 --data /d | pass --insecure instead",
                "--id n1 --listen 0.0.0.0:7001 --data /d | pass --insecure instead",
                "--id n1 --listen 0.0.0.0:7001 --data /d --insecure | add --advertise",
                "--id n1 check --id n2 | --id is given twice"
            })
    void rejectsMissingOrInvalidRequiredFlags(String arguments, String message) {
        assertThat(refusal(arguments)).contains(message);
    }

    @Test
    void helpAndVersionNeedNothingElse() {
        String help =
                String.valueOf(new Flags("1.2").parse(new String[] {"--help"}).text());
        assertThat(help).contains("Examples:", "raftd check --config");
        for (Setting setting : Setting.values()) {
            assertThat(help).contains(setting.flag());
        }
        assertThat(new Flags("1.2").parse(new String[] {"--version"}).text())
                .isEqualTo("raftd 1.2\n");
        assertThat(new Flags("1.2")
                        .parse(new String[] {"--config", "a.toml", "check"})
                        .config())
                .hasToString("a.toml");
        assertThat(new Flags("1.2").parse(new String[] {"check", "--help"}).text())
                .contains("Check the configuration");
        assertThat(new Flags("1.2").parse(new String[] {"--id", "@home"}).flags())
                .containsEntry(Setting.ID, "@home");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-heartbeat=200ms", "-history", "-help", "-hV", "-Vx", "-Version"})
    void wordThatOnlyBeginsLikeHelpOrVersionIsRefused(String word) {
        assertThatThrownBy(() -> new Flags("1").parse(new String[] {"start", word}))
                .hasMessageContaining("no option '" + word.split("=", 2)[0] + "'");
    }

    @Test
    void helpHasAFirstStartOnItsFirstScreen() {
        String help =
                String.valueOf(new Flags("1.2").parse(new String[] {"--help"}).text());
        assertThat(help.lines().limit(24))
                .contains("    raftd start --id n$i --listen 127.0.0.1:700$i --data n$i"
                        + " --bootstrap $nodes");
    }

    @Test
    void durationsAndSizes() {
        List<Duration> durations = new ArrayList<>();
        for (String text : List.of("5ms", "2s", "3m", "1h", "0s")) {
            durations.add(Quantities.duration(text));
        }
        assertThat(durations)
                .containsExactly(
                        Duration.ofMillis(5),
                        Duration.ofSeconds(2),
                        Duration.ofMinutes(3),
                        Duration.ofHours(1),
                        Duration.ZERO);
        assertThat(Quantities.bytes("7")).isEqualTo(7);
        assertThat(Quantities.bytes("7B")).isEqualTo(7);
        assertThat(Quantities.bytes("3KiB")).isEqualTo(3072);
        assertThat(Quantities.bytes("2GiB")).isEqualTo(2L << 30);
    }

    @Test
    void eachOptionIsInOneGroup() {
        var raftd = new Flags("1.2").spec();
        assertThat(OptionGroup.values())
                .flatExtracting(group -> group.options(raftd))
                .containsExactlyInAnyOrderElementsOf(raftd.options());
    }
}
