package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Holds every verb to the spellings of {@link SharedOptions}. */
class SharedOptionsTest {
    /** The placeholder of each shared option, which is empty for a flag. */
    private static final Map<String, String> LABELS = Map.of(
            "--node",
            "ID",
            "--last",
            "N",
            "--follow",
            "",
            "--interval",
            "DURATION",
            "--data-dir",
            "DIR",
            "--config",
            "FILE.toml",
            "--dry-run",
            "");

    private static final Map<String, List<String>> OTHER_SPELLINGS = Map.of(
            "--last", List.of("--tail", "--lines", "-n"),
            "--follow", List.of("--watch"),
            "--interval", List.of("--refresh", "--every"),
            "--data-dir", List.of("--data"));

    private static final CommandSpec ROOT = CommandSpecs.all();

    static Stream<String> verbs() {
        return leaves(ROOT).map(verb -> verb.qualifiedName().substring("raftctl ".length()));
    }

    private static Stream<CommandSpec> leaves(CommandSpec spec) {
        return spec.subcommands().isEmpty()
                ? Stream.of(spec)
                : spec.subcommands().values().stream()
                        .flatMap(line -> leaves(line.getCommandSpec()));
    }

    @ParameterizedTest
    @MethodSource("verbs")
    void oneIdeaHasOneSpellingAndTheOthersWork(String path) {
        List<String> words = List.of(path.split(" "));
        CommandSpec verb = new TypedLine(ROOT, words).verb();
        LABELS.forEach((name, label) -> {
            OptionSpec option = verb.findOption(name);
            if (option != null) {
                assertThat(option.names()[0]).isEqualTo(name);
                assertThat(option.arity().max() == 0 ? "" : option.paramLabel())
                        .as(name)
                        .isEqualTo(label);
            }
            for (String other : OTHER_SPELLINGS.getOrDefault(name, List.of())) {
                TypedLine line = new TypedLine(
                        ROOT, Stream.concat(words.stream(), Stream.of(other)).toList());
                if (line.find(other) != null) {
                    assertThat(line.find(other)).as(other).isSameAs(option);
                } else if (option != null) {
                    assertThat(ForeignCommands.translate(line))
                            .hasToString("raftctl " + path + " " + name);
                }
            }
        });
    }
}
