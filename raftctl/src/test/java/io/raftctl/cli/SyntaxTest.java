package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** Tests that options and parameters declared with {@link Syntax} are parsed as declared. */
class SyntaxTest {
    private final List<Object> received = new ArrayList<>();

    private static CommandLine line(Consumer<Syntax> description) {
        Verb verb = new Verb() {
            @Override
            public void describe(Syntax syntax) {
                description.accept(syntax);
            }
        };
        return new CommandLine(Syntax.of(verb)).setCommandName("verb");
    }

    @Test
    void setsFlagOnlyWhenGiven() {
        Consumer<Syntax> flag = syntax -> syntax.option("-q", "--quiet").flag(received::add);

        line(flag).parseArgs();
        assertThat(received).isEmpty();
        line(flag).parseArgs("-q");
        assertThat(received).containsExactly(true);
    }

    @Test
    void convertsValueToDeclaredType() {
        line(syntax -> {
                    syntax.option("--limit").takes(Long.class, received::add);
                    syntax.option("--file").takes(Path.class, received::add);
                    syntax.option("--word").takes(String.class, String::strip, received::add);
                })
                .parseArgs("--limit", "7", "--file=a/b", "--word", " w ");

        assertThat(received).containsExactly(7L, Path.of("a/b"), "w");
    }

    @Test
    void showsErrorFromCustomParser() {
        CommandLine line = line(syntax -> syntax.option("--word")
                .label("W")
                .takes(String.class, this::refuse, received::add));

        assertThatThrownBy(() -> line.parseArgs("--word", "w"))
                .isInstanceOf(ParameterException.class)
                .hasMessage("Invalid value for option '--word': 'w' will not do");
    }

    private String refuse(String text) {
        throw new TypeConversionException("'" + text + "' will not do");
    }

    @Test
    void assignsParametersInDeclarationOrder() {
        Consumer<Syntax> description = syntax -> {
            syntax.parameter("A").takes(String.class, received::add);
            syntax.optionalParameter("B").takes(String.class, received::add);
            syntax.parameters("C", 0).takesAll(String.class, received::add);
        };

        line(description).parseArgs("a", "b", "c", "d");
        assertThat(received).startsWith("a", "b").endsWith(List.of("c", "d"));
        line(description).parseArgs("a");
        assertThatThrownBy(() -> line(description).parseArgs())
                .hasMessage("Missing required parameter: 'A'");
    }

    @Test
    void enforcesMinimumNumberOfParameters() {
        CommandLine line =
                line(syntax -> syntax.parameters("C", 1).takesAll(String.class, received::add));

        assertThatThrownBy(line::parseArgs).hasMessageContaining("Missing required parameter");
    }

    @Test
    void collectsAllValuesOfRepeatedOption() {
        line(syntax -> syntax.option("--type").split(",").takesAll(String.class, received::add))
                .parseArgs("--type", "a,b", "--type", "c");

        assertThat(received).endsWith(List.of("a", "b", "c"));
    }

    @Test
    void rejectsMissingRequiredOption() {
        CommandLine line = line(syntax -> syntax.option("--plan")
                .label("PLAN")
                .required()
                .takes(String.class, received::add));

        assertThatThrownBy(line::parseArgs).hasMessage("Missing required option: '--plan=PLAN'");
    }

    @Test
    void requiresExactlyOneOptionOfGroup() {
        Consumer<Syntax> description = syntax -> syntax.oneOf(
                "Either%n",
                either -> {
                    either.option("--a").flag(received::add);
                    either.option("--b").flag(received::add);
                });

        line(description).parseArgs("--b");
        assertThat(received).containsExactly(true);
        assertThatThrownBy(() -> line(description).parseArgs("--a", "--b"))
                .hasMessageContaining("mutually exclusive");
        assertThatThrownBy(() -> line(description).parseArgs())
                .hasMessageContaining("Missing required argument");
    }

    @Test
    void subcommandAcceptsInheritedOption() {
        CommandLine line = line(syntax -> syntax.option("--deep").inherited().flag(received::add));
        line.addSubcommand("below", line(syntax -> syntax.about("Below.")).setCommandName("below"));

        line.parseArgs("below", "--deep");
        assertThat(received).containsExactly(true);
    }

    @Test
    void helpEndsWithExamples() {
        CommandLine verb = line(syntax -> {
            syntax.about("Does it.", "And well.");
            syntax.examples("verb it", "verb that");
        });
        line(syntax -> {}).addSubcommand("verb", verb);

        assertThat(HelpText.of(verb.getCommandSpec()))
                .contains("Does it\n\nAnd well.\n")
                .endsWith("\nExamples:\n  verb it\n  verb that\n");
    }
}
