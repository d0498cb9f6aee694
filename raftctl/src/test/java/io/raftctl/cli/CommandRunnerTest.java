package io.raftctl.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.ErrorCode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Tests that the parser registers only the verb (subcommand) named on the command line, even if
 * options precede that verb.
 */
class CommandRunnerTest {
    @Test
    void doesNotMistakeGlobalOptionValueForVerb() {
        List<String> valued = CommandSpecs.all().options().stream()
                .filter(option -> option.arity().max() > 0)
                .flatMap(option -> Stream.of(option.names()))
                .toList();
        assertThat(valued).contains("-e", "--cluster", "--timeout");
        for (String option : valued) {
            assertThat(registered(option, "log", "kv", "get")).as(option).containsExactly("kv");
        }
    }

    @Test
    void doesNotMistakeGroupOptionValueForVerb() {
        CommandLine up = parser("playground", "--dir", "down", "up");
        CommandLine playground = requireNonNull(up.getSubcommands().get("playground"));
        assertThat(playground.getSubcommands()).containsOnlyKeys("up");
        assertThat(playground.getCommandSpec().options())
                .extracting(OptionSpec::longestName)
                .contains("--dir");
    }

    @Test
    void registersAllVerbsIfNoneIsNamed() {
        assertThat(registered()).contains("kv", "log", "status");
        assertThat(registered("--quiet", "nonsense")).contains("kv", "log", "status");
    }

    private static Iterable<String> registered(String... args) {
        return parser(args).getSubcommands().keySet();
    }

    private static CommandLine parser(String... args) {
        return Cli.RUNNER.parser(new Cli().globals(), List.of(args));
    }

    @Test
    void causesOfEndpointsLineUp() {
        List<Failure.Endpoint> endpoints = List.of(
                new Failure.Endpoint("a:1", "refused"), new Failure.Endpoint("berlin:1", "silent"));
        assertThat(new Failure(ErrorCode.UNREACHABLE, "no node answers", endpoints).explanation())
                .startsWith("  a:1       refused", "  berlin:1  silent");
    }
}
