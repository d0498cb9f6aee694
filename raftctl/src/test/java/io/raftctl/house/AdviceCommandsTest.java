package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import io.raftctl.Raftctl;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.house.Sources.Source;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks that no command that needs the user's connection options hides in a string. Only a
 * {@link Step}'s arguments get them. Help texts and usage errors never show these options.
 */
class AdviceCommandsTest {
    private static final List<String> EXEMPT = List.of(
            // Help, and advice for usage errors.
            "RecoveryGuide.java",
            "cli/ForeignCommands.java",
            "cli/OptionValues.java",
            // The screen has no space for the options.
            "dashboard/popup",
            "dashboard/ui",
            "dashboard/view",
            // These name the verb that wrote a file.
            "dashboard/RecordingReader.java",
            // These set up a cluster, and were not given its address.
            "lab/playground/UpOptions.java",
            "access/tls");

    @Test
    void commandsThatContactAClusterAreArguments() {
        assertThat(new Sources()
                        .main()
                        .filter(AdviceCommandsTest::isChecked)
                        .flatMap(source -> strings(source).stream()
                                .filter(AdviceCommandsTest::hidesCommand)
                                .map(text -> source.path() + ": " + text)))
                .as("use Step.run or Step.command")
                .isEmpty();
    }

    private static boolean isChecked(Source source) {
        String root = "raftctl/src/main/java/io/raftctl/";
        return source.path().startsWith(root)
                && EXEMPT.stream().noneMatch(name -> source.path().startsWith(root + name));
    }

    /** A name in single quotes only mentions a verb. */
    private static boolean hidesCommand(String text) {
        SuggestedCommands commands = new SuggestedCommands(new Raftctl(), "a:1", List.of());
        return text.endsWith(": raftctl ")
                || Stream.of(text.split("(?<!')raftctl "))
                        .skip(1)
                        .map(rest -> Step.run(List.of(rest.split("[ ,;.]"))))
                        .anyMatch(step -> !commands.address(step).equals(step));
    }

    private static List<String> strings(Source source) {
        List<String> found = new ArrayList<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree instanceof LiteralTree literal
                        && literal.getValue() instanceof String text) {
                    found.add(text);
                }
                return isHelp(tree) || isUsageError(tree) ? null : super.scan(tree, null);
            }
        }.scan(source.unit(), null);
        return found;
    }

    /** A verb passes its help to its superclass, and that of its options to a {@code Syntax}. */
    private static boolean isHelp(@Nullable Tree tree) {
        return tree instanceof MethodInvocationTree call
                        && (call.getMethodSelect().toString().matches("super|this|syntax\\.\\w+")
                                || call.getArguments().toString().startsWith("syntax,"))
                || tree instanceof NewClassTree created
                        && created.getArguments().toString().startsWith("syntax,");
    }

    private static boolean isUsageError(@Nullable Tree tree) {
        return tree instanceof MethodInvocationTree && tree.toString().startsWith("Failure.usage(");
    }
}
