package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** Tests that options and parameters declared with {@link Syntax} are parsed as declared. */
class SyntaxTest {
    private final Syntax syntax = new Syntax();

    private CommandLine line() {
        CommandSpec spec = CommandSpec.create();
        syntax.addTo(spec);
        return new CommandLine(spec).setCommandName("verb");
    }

    @Test
    void setsFlagOnlyWhenGiven() {
        Flag quiet = syntax.flag("-q --quiet", "");
        line().parseArgs();
        assertThat(quiet.isSet()).isFalse();
        line().parseArgs("-q");
        assertThat(quiet.isSet()).isTrue();
    }

    @Test
    void convertsValueToDeclaredType() {
        Option<Long> limit = syntax.number("--limit N", "");
        Option<Path> file = syntax.path("--file FILE", "");
        Option<String> word = syntax.option("--word W", String.class, String::strip, "");
        line().parseArgs("--limit", "7", "--file=a/b", "--word", " w ");
        assertThat(limit.get()).isEqualTo(7L);
        assertThat(file.get()).isEqualTo(Path.of("a/b"));
        assertThat(word.get()).isEqualTo("w");
    }

    @Test
    void typedValueOverridesDefaultAndInheritedValue() {
        Value<Integer> trials = syntax.integer("--trials N", "").orElse(5);
        Option<String> user = syntax.text("--user NAME", "");
        user.inherit("outer");
        line().parseArgs();
        assertThat(trials.get()).isEqualTo(5);
        assertThat(user.get()).isEqualTo("outer");
        line().parseArgs("--trials", "0", "--user", "");
        assertThat(trials.get()).isZero();
        assertThat(user.get()).isEmpty();
    }

    @Test
    void showsErrorFromCustomParser() {
        syntax.option("--word W", String.class, this::refuse, "");
        assertThatThrownBy(() -> line().parseArgs("--word", "w"))
                .isInstanceOf(ParameterException.class)
                .hasMessage("Invalid value for option '--word': 'w' will not do");
    }

    private String refuse(String text) {
        throw new TypeConversionException("'" + text + "' will not do");
    }

    @Test
    void assignsParametersInDeclarationOrder() {
        Value<String> a = syntax.text("A", "").required();
        Option<String> b = syntax.text("B", "");
        Value<List<String>> c = syntax.text("C", "").repeatable();
        line().parseArgs("a");
        assertThat(b.get()).isNull();
        assertThat(c.get()).isEmpty();
        line().parseArgs("a", "b", "c", "d");
        assertThat(a.get()).isEqualTo("a");
        assertThat(b.get()).isEqualTo("b");
        assertThat(c.get()).containsExactly("c", "d");
        assertThatThrownBy(line()::parseArgs).hasMessage("Missing required parameter: 'A'");
    }

    @Test
    void enforcesMinimumNumberOfParameters() {
        syntax.text("C", "").oneOrMore();
        assertThatThrownBy(line()::parseArgs).hasMessageContaining("Missing required parameter");
    }

    @Test
    void collectsAllValuesOfRepeatedOption() {
        Value<List<String>> types = syntax.text("--type T", "").commaSeparated().repeatable();
        line().parseArgs("--type", "a,b", "--type", "c");
        assertThat(types.get()).containsExactly("a", "b", "c");
    }

    @Test
    void rejectsMissingRequiredOption() {
        syntax.text("--plan PLAN", "").required();
        assertThatThrownBy(line()::parseArgs).hasMessage("Missing required option: '--plan=PLAN'");
    }

    @Test
    void requiresExactlyOneOptionOfGroup() {
        Syntax either = syntax.oneOf("Either");
        Flag a = either.flag("--a", "");
        Flag b = either.flag("--b", "");
        line().parseArgs("--b");
        assertThat(List.of(a.isSet(), b.isSet())).containsExactly(false, true);
        assertThatThrownBy(() -> line().parseArgs("--a", "--b"))
                .hasMessageContaining("mutually exclusive");
        assertThatThrownBy(line()::parseArgs).hasMessageContaining("Missing required argument");
    }

    @Test
    void subcommandAcceptsInheritedOption() {
        Flag deep = syntax.flag("--deep", "").inherited();
        line().addSubcommand("below", CommandSpec.create()).parseArgs("below", "--deep");
        assertThat(deep.isSet()).isTrue();
    }

    @Test
    void helpJoinsTheLinesOfAParagraphAndEndsWithExamples() {
        Verb verb = new Verb(Effect.READS_LOCAL, """
                Does it
                And does
                it well.
                Twice.
                $ verb it
                $ verb that
                """) {
            @Override
            protected void run() {
                throw new AssertionError("only the help is wanted");
            }
        };
        CommandSpec spec = verb.toSpec();
        line().addSubcommand("verb", spec);
        assertThat(HelpText.of(spec))
                .contains("Does it\n\nAnd does it well.\nTwice.\n")
                .endsWith("\nExamples:\n  verb it\n  verb that\n");
    }
}
