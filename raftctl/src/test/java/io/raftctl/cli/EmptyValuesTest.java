package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Gives every verb that changes something an empty prefix, and an empty choice of cluster. */
class EmptyValuesTest {
    private static final Map<String, CommandSpec> VERBS = CommandSpecs.changing();

    /** The arguments of the verbs for which a word for each required parameter is not enough. */
    private static final Map<String, String> ARGUMENTS = Map.ofEntries(
            Map.entry("kv put", "k v"),
            Map.entry("kv cas", "k v --absent"),
            Map.entry("kv txn", "--put k v"),
            Map.entry("kv compact", "1"),
            Map.entry("trace put", "k v"),
            Map.entry("member update", "n1 127.0.0.1:1"),
            Map.entry("member add", "n4 127.0.0.1:1"),
            Map.entry("member reconfigure", "n1=127.0.0.1:1"),
            Map.entry("snapshot save", "DIR/backup.snap"),
            Map.entry("snapshot restore", "DIR/old.snap"),
            Map.entry("snapshot install", "n2"),
            Map.entry("lock", "job true"),
            Map.entry("elect", "job true"),
            Map.entry("once", "job --per 1h -- true"),
            Map.entry("restart", "-- echo {id}"),
            Map.entry("leases revoke", "1"),
            Map.entry("undo", "5"),
            Map.entry("import etcd", "--endpoints 127.0.0.1:1"),
            Map.entry("export etcd", "--endpoints 127.0.0.1:1"),
            Map.entry("tls client", "DIR web --role writer"),
            Map.entry("role grant-permission", "app read KEY"),
            Map.entry("role revoke-permission", "app KEY"),
            Map.entry("kv del", "KEY"));

    private final FakeCluster production = new FakeCluster();

    @TempDir
    private Path directory;

    @BeforeEach
    void makeProductionTheCurrentContext() throws IOException {
        Files.writeString(
                Files.createDirectory(directory.resolve("raftctl")).resolve("config.toml"),
                "current = 'prod'\n[contexts.prod]\nendpoints = '" + production.endpoints()
                        + "'\n");
    }

    @BeforeEach
    void writeBackup() throws IOException {
        Files.write(
                directory.resolve("old.snap"),
                SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(2, 10)).bytes());
    }

    @AfterEach
    void close() {
        production.close();
    }

    private Cli cli() {
        return new Cli().with("XDG_CONFIG_HOME", directory.toString());
    }

    static Stream<String> verbs() {
        return VERBS.keySet().stream();
    }

    private String[] line(String verb, CommandSpec spec, String key, String... more) {
        List<String> words = new ArrayList<>(List.of((verb + " --yes").split(" ")));
        Collections.addAll(words, more);
        String arguments = ARGUMENTS.get(verb);
        if (arguments == null) {
            spec.positionalParameters().stream()
                    .filter(PositionalParamSpec::required)
                    .forEach(each -> words.add("n1"));
        } else if (more.length > 0 && arguments.startsWith(more[0])) {
            return words.toArray(String[]::new);
        } else {
            Stream.of(arguments.split(" "))
                    .forEach(word -> words.add(
                            word.replace("DIR", directory.toString()).replace("KEY", key)));
        }
        return words.toArray(String[]::new);
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void verbRefusesAnEmptyPrefixOrTarget(String verb) {
        CommandSpec spec = VERBS.get(verb);
        assertThat(spec).isNotNull();
        for (OptionSpec option : spec.options()) {
            String name = option.longestName();
            if ((name + option.paramLabel()).matches("(?i).*prefix.*|--from-key.*|--byNAME")) {
                String[] words = option.arity().max() == 0
                        ? line(verb, spec, "", name)
                        : line(verb, spec, "k", name, "");
                assertRefused(cli().run(words), name, "is empty");
            } else if (name.matches("--(endpoints|to|from|context|cluster|config)")
                    && !CommandSpecs.isLocal(verb)) {
                assertRefused(cli().run(line(verb, spec, "k", name, "")), name, "");
            }
        }
        if (!CommandSpecs.isLocal(verb)) {
            for (String name : List.of("ENDPOINTS", "CONTEXT", "CLUSTER", "CONFIG")) {
                String variable = "RAFTCTL_" + name;
                assertRefused(
                        cli().with(variable, "").run(line(verb, spec, "k")),
                        variable,
                        variable + " is set, but empty");
            }
        }
    }

    private void assertRefused(Cli.Result result, String what, String message) {
        assertThat(result.err()).as(what).contains(message);
        assertThat(result.exit()).as("%s: %s", what, result.err()).isIn(2, 6);
        assertThat(production.node(1).greetings()).as(what).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv export",
                "kv get k",
                "kv scan",
                "kv watch k",
                "status",
                "health",
                "member list",
                "log show",
                "wait leader"
            })
    void readerRefusesAnEmptyTarget(String line) {
        assertRefused(
                cli().with("RAFTCTL_ENDPOINTS", "").run(line.split(" ")),
                line,
                "RAFTCTL_ENDPOINTS is set, but empty");
    }

    @Test
    void rangeFromAnEmptyKeyNeedsForce() {
        assertRefused(
                cli().run("role", "grant-permission", "app", "read", "", "m"), "range", "--force");
    }

    @Test
    void ruleHoldsInTheShellAndForTheCommandOfAWatch() {
        Cli cli = cli().with("RAFTCTL_CONTEXT", "");
        assertRefused(cli.run("kv", "watch", "a/", "--", "true"), "watch", "but empty");
        assertThat(cli.stdin("kv put k v\n").run("shell").err())
                .contains("RAFTCTL_CONTEXT is set, but empty");
    }

    @Test
    void overriddenVariablesAreNotRefused() {
        Cli cli = cli().with("RAFTCTL_ENDPOINTS", "").with("RAFTCTL_CONTEXT", "");
        assertThat(cli.run("leader", "transfer", "n1", "--context", "prod").exit())
                .isZero();
        assertThat(cli.run("leader", "transfer", "n1", "-e", production.endpoints())
                        .exit())
                .isZero();
    }
}
