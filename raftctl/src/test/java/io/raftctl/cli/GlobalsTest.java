package io.raftctl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli.Result;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Tests the behaviour that all raftctl verbs (subcommands) share: help, global options, usage
 * errors and output errors.
 */
class GlobalsTest {
    private static List<List<String>> verbs() {
        return below(CommandSpecs.all())
                .map(verb -> List.of(
                        verb.qualifiedName().substring("raftctl ".length()).split(" ")))
                .toList();
    }

    private static Stream<CommandSpec> below(CommandSpec group) {
        return group.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(verb -> !verb.usageMessage().hidden())
                .flatMap(verb -> Stream.concat(Stream.of(verb), below(verb)));
    }

    private static String[] words(List<String> verb, String... more) {
        return Stream.concat(verb.stream(), Stream.of(more)).toArray(String[]::new);
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void everyHelpEndsWithExamplesAndFitsAScreen(List<String> verb) {
        Result result = new Cli().run(words(verb, "--help"));
        assertThat(result.exit()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("\nExamples:\n  raftctl ");
        assertThat(result.out().lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(new Cli()
                        .run(words(List.of("help"), verb.toArray(String[]::new)))
                        .out())
                .isEqualTo(result.out());
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void unknownFlagIsUsageErrorThatPointsToHelp(List<String> verb) {
        Result result = new Cli().run(words(verb, "--no-such-flag"));
        assertThat(result.exit()).isEqualTo(2);
        if (verb.equals(List.of("kv", "export"))) {
            assertThat(result.out()).as("what stops an import in a pipe").contains("exportFailed");
        } else {
            assertThat(result.out()).isEmpty();
        }
        assertThat(result.err())
                .startsWith("raftctl: ")
                .contains("--no-such-flag", "next: raftctl " + String.join(" ", verb) + " --help");
    }

    @Test
    void bareRaftctlPrintsTheHelpWhichFitsAScreen() {
        assertThat(new Cli().run().out())
                .isEqualTo(new Cli().run("help").out())
                .contains("status", "read-lease")
                .satisfies(help -> assertThat(help.lines()).hasSizeLessThanOrEqualTo(24));
    }

    @ParameterizedTest
    @CsvSource({"member, list", "leader, show", "elections, history", "context, list"})
    void bareGroupRunsItsUsualVerb(String group, String usual) {
        Cli cli = new Cli().with("RAFTCTL_ENDPOINTS", "no port");
        assertThat(cli.run(group, "-o", "json").err())
                .isNotEmpty()
                .isEqualTo(cli.run(group, usual, "-o", "json").err());
    }

    @Test
    void missingOrUnknownVerbIsUsageError() {
        assertThat(new Cli().run().exit()).isEqualTo(2);
        assertThat(new Cli().run("kv").exit()).isEqualTo(2);
        assertThat(new Cli().run("frobnicate").exit()).isEqualTo(2);
        assertThat(new Cli().run("kv", "frobnicate").exit()).isEqualTo(2);
        assertThat(new Cli().run("help", "frobnicate").exit()).isEqualTo(2);
    }

    @Test
    void everyExitCodeIsExplained() {
        String text = new Cli().run("help", "exit-codes").out();
        assertThat(text).contains("UNKNOWN_OUTCOME", "NO_QUORUM");
        assertThat(new Cli().run("help", "exit-codes", "-o", "json").json().keySet())
                .containsExactly("schema", "exitCodes");
    }

    @Test
    void versionIsOneLine() {
        assertThat(new Cli().run("version").out()).matches("raftctl \\S+\n");
        assertThat(new Cli().run("version", "-o", "json").json().keySet())
                .containsExactly("schema", "version", "commit", "java");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "5", "s", "5x", "-1s", "0s", "1,5s", "99999999999s", "999999999h", "five"
            })
    void badDurationsAreRefused(String duration) {
        Result flag = new Cli().run("status", "--timeout", duration);
        assertThat(flag.exit()).isEqualTo(2);
        assertThat(flag.err()).contains("--timeout", duration);
        if (!duration.isEmpty()) {
            Result variable = new Cli().with("RAFTCTL_TIMEOUT", duration).run("status");
            assertThat(variable.exit()).isEqualTo(2);
            assertThat(variable.err()).contains("RAFTCTL_TIMEOUT", duration);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nohost", ":7001", "a:0", "a:65536", "a:x", "a:1,,b:2", "::1:7001"})
    void badEndpointsAreRefused(String endpoints) {
        Result result = new Cli().run("status", "-e", endpoints);
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("--endpoints: ", "next: ");
    }

    @Test
    void badFormatsAreRefused() {
        assertThat(new Cli().run("version", "-o", "yaml").err())
                .contains("'yaml' is not a supported format (table, wide, json or jsonl)");
        assertThat(new Cli().run("version", "-o").exit()).isEqualTo(2);
        assertThat(new Cli().with("RAFTCTL_OUTPUT", "yaml").run("version").exit())
                .isEqualTo(2);
        assertThat(new Cli().run("version", "--color", "pink").exit()).isEqualTo(2);
    }

    @Test
    void flagOverridesEnvironment() {
        Cli cli = new Cli().with("RAFTCTL_OUTPUT", "json");
        assertThat(cli.run("version").out()).startsWith("{");
        assertThat(cli.run("version", "-o", "table").out()).startsWith("raftctl");
        assertThat(cli.run("version", "-w", "table").out()).startsWith("raftctl");
        assertThat(new Cli().with("RAFTCTL_TIMEOUT", "bad").run("version").exit())
                .isZero();
    }

    @Test
    void acceptsGlobalOptionsBeforeAndAfterVerb() {
        assertThat(new Cli().run("-o", "json", "version").out()).startsWith("{");
        assertThat(new Cli().run("version", "--output=jsonl").out()).startsWith("{");
    }

    @Test
    void printsUsageErrorsAsJsonOnRequest() {
        Result result = new Cli().run("--no-such-flag", "-o", "json");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.error().get("error").getAsString()).isEqualTo("USAGE");
        assertThat(new Cli()
                        .with("RAFTCTL_OUTPUT", "jsonl")
                        .run("kv")
                        .error()
                        .get("exitCode")
                        .getAsInt())
                .isEqualTo(2);
    }

    @Test
    void formatInsideAnArgumentDoesNotSelectJson() {
        assertThat(new Cli().run("version", "a -o json b").err()).startsWith("raftctl: ");
        assertThat(new Cli().run("version", "--", "-o", "json").err()).startsWith("raftctl: ");
        assertThat(new Cli().run("version", "--timeout=x", "-o", "JSON").err()).startsWith("{");
    }

    @Test
    void acceptsValuesInAnyLetterCase() {
        assertThat(new Cli().run("version", "-o", "JSON", "--color", "NEVER").out())
                .startsWith("{");
    }

    @Test
    void anAtSignIsAnOrdinaryCharacter() {
        assertThat(new Cli().run("help", "@/etc/passwd").err())
                .contains("no command '@/etc/passwd'");
    }

    @Test
    void ignoresClosedPipeButReportsOtherOutputErrors() {
        assertThat(runWithFailingOutput("Broken pipe")).isEqualTo("0 ");
        assertThat(runWithFailingOutput("No space left on device")).isEqualTo("""
                        1 raftctl: cannot write to standard output: No space left on device
                          next: check the file or pipe that receives the output
                        """);
    }

    /**
     * Runs a command while every write to standard output fails with the message {@code failure}.
     * Returns the command's exit code and standard error.
     */
    private static String runWithFailingOutput(String failure) {
        OutputStream out = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException(failure);
            }
        };
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                InputStream.nullInputStream(), out, new PrintStream(err, true, UTF_8), Map.of());
        return Cli.RUNNER.run(console, "version") + " " + err.toString(UTF_8);
    }
}
