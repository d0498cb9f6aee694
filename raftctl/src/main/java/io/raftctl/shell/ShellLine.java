package io.raftctl.shell;

import io.raftctl.cli.Failure;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One line of input to {@code raftctl shell}: a subcommand with its arguments, an empty line, or a
 * request to exit. If the first word is {@code raftctl}, it is dropped, so that users can paste
 * examples.
 *
 * @param error the reason why the line is invalid, or null if it is valid
 */
record ShellLine(List<String> words, @Nullable Failure error) {
    /** The commands that exit the shell. */
    static final Set<String> EXITS = Set.of("exit", "quit");

    static ShellLine of(LineJoiner.Line line) {
        List<String> words = line.words();
        if (!words.isEmpty() && words.getFirst().equalsIgnoreCase("raftctl")) {
            words = words.subList(1, words.size());
        }
        Failure error = line.error();
        if (error == null
                && words.size() > 1
                && EXITS.contains(words.getFirst().toLowerCase(Locale.ROOT))) {
            error = Failure.usage(
                            words.getFirst() + " takes no arguments; its exit code is always 0")
                    .withNext(words.getFirst());
        }
        // Only the first word is checked, because a key or a value may contain a no-break space.
        if (error == null && !words.isEmpty() && words.getFirst().contains("\u00a0")) {
            error = Failure.usage(
                            "the line contains non-breaking spaces (U+00A0) between its words")
                    .withNext("replace them with ordinary spaces");
        }
        return new ShellLine(words, error);
    }

    boolean isEmpty() {
        return words.isEmpty();
    }

    boolean isExit() {
        return error == null
                && words.size() == 1
                && EXITS.contains(words.getFirst().toLowerCase(Locale.ROOT));
    }
}
