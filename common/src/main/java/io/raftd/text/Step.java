package io.raftd.text;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * One step of advice, for people and programs alike. If it has both a manual action and a command,
 * the manual action comes first. The command always ends the printed line, so that it can be
 * copied.
 *
 * @param text what is printed before the command, with its punctuation
 * @param manualAction what to do to {@code nodes} outside raftctl, if anything
 * @param arguments the unquoted words of a raftctl command, or none. See {@link #isRunnable}.
 */
public record Step(
        Kind kind,
        String text,
        @Nullable ManualAction manualAction,
        List<String> nodes,
        List<String> arguments)
        implements Serializable {
    /** The words that stand for a value which the reader must fill in. */
    private static final String PLACEHOLDER =
            "(.*=)?(CLUSTER|DIR|FILE|HOST:\\w+|ID|INDEX|KEY|N|NAME|NEW|ROLE|VALUE)";

    /** Says when a step applies. */
    public enum Kind {
        /** To be done, in order. */
        NEXT,
        /**
         * To be done only if the step before it fails: its manual action, or its command if it has
         * no manual action.
         */
        OTHERWISE,
        /** An explanation, or something that only a person can decide. */
        NOTE
    }

    public Step {
        nodes = List.copyOf(nodes);
        arguments = List.copyOf(arguments);
    }

    public static Step of(String text) {
        return new Step(Kind.NEXT, text, null, List.of(), List.of());
    }

    public static Step note(String text) {
        return new Step(Kind.NOTE, text, null, List.of(), List.of());
    }

    public static Step manual(ManualAction manualAction, String text, List<String> nodes) {
        return new Step(Kind.NEXT, text, manualAction, nodes, List.of());
    }

    public static Step manual(ManualAction manualAction, String text, String... nodes) {
        return manual(manualAction, text, List.of(nodes));
    }

    /** Returns a step that is only a {@link #command}. */
    public static Step run(Object... words) {
        return of("").command(words);
    }

    /** Returns a copy that ends in this command. A list gives one word for each of its items. */
    public Step command(Object... words) {
        List<String> all = new ArrayList<>();
        for (Object word : words) {
            for (Object item : word instanceof List<?> list ? list : List.of(word)) {
                all.add(item.toString());
            }
        }
        return new Step(kind, text, manualAction, nodes, all);
    }

    /** Returns a copy that goes on with ", then:" and this {@link #command}. */
    public Step thenRun(Object... words) {
        return new Step(kind, text + ", then:", manualAction, nodes, arguments).command(words);
    }

    /** Returns this step as the alternative to the step before it. */
    public Step otherwise() {
        return new Step(Kind.OTHERWISE, text, manualAction, nodes, arguments);
    }

    /** Returns whether the step has a command without placeholders such as HOST:PORT. */
    public boolean isRunnable() {
        return !arguments.isEmpty()
                && arguments.stream().noneMatch(word -> word.matches(PLACEHOLDER));
    }

    /** Returns the text and the command, which is quoted for a shell. */
    @Override
    public String toString() {
        if (arguments.isEmpty()) {
            return text;
        }
        StringJoiner line = new StringJoiner(" ", text.isEmpty() ? "" : text + " ", "");
        line.add("raftctl");
        for (String word : arguments) {
            line.add(ShellWord.of(word));
        }
        return line.toString();
    }
}
