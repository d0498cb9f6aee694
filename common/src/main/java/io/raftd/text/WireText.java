package io.raftd.text;

import static io.raftd.text.Advice.NEXT;
import static io.raftd.text.Advice.SEPARATOR;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes apart messages that were stored as plain text, in a journal or a recording. No other class
 * may take one of the project's messages apart. Everywhere else, pass an {@link Advice} around.
 */
public final class WireText {
    private static final String UNCHANGED = SEPARATOR + Advice.UNCHANGED;

    /** A word as {@link ShellWord} writes it. A comma before a space belongs to prose. */
    private static final String WORD = "(?:[\\p{L}\\p{N}_./@%+=\\[\\]-]|[,:](?! )|'[^']*'|\\\\.)++";

    /** A step that ends in a command: what leads up to the command, and its words. */
    private static final String COMMAND =
            "(|[^;]*?: )raftctl((?: " + WORD + ")++)(?=; |, then |\\z)";

    private WireText() {}

    /** Splits a message. The result has no steps if the message gives no advice. */
    public static Advice advice(String message) {
        if (message.isEmpty()) {
            return Advice.NONE;
        }
        int at = message.indexOf(NEXT);
        String summary = at < 0 ? message : message.substring(0, at);
        boolean unchanged = summary.endsWith(UNCHANGED);
        return new Advice(
                summary.substring(0, summary.length() - (unchanged ? UNCHANGED.length() : 0)),
                unchanged,
                at < 0 ? List.of() : steps(message.substring(at + NEXT.length())));
    }

    private static List<Step> steps(String text) {
        List<Step> steps = new ArrayList<>();
        Matcher command = Pattern.compile(COMMAND).matcher(text);
        int at = 0;
        while (at < text.length()) {
            int end;
            if (command.region(at, text.length()).lookingAt()) {
                end = command.end();
                steps.add(step(command.group(1).strip()).command(words(command.group(2))));
            } else {
                int separator = text.indexOf(SEPARATOR, at);
                end = separator < 0 ? text.length() : separator;
                steps.add(step(text.substring(at, end)));
            }
            at = end + SEPARATOR.length();
        }
        return steps;
    }

    /** A person must judge a condition or an alternative. */
    private static Step step(String text) {
        return text.matches("(if|or|then)\\b.*") ? Step.note(text) : Step.of(text);
    }

    private static List<String> words(String command) {
        return Pattern.compile(WORD)
                .matcher(command)
                .results()
                .map(word -> word.group().replaceAll("'([^']*)'|\\\\(.)", "$1$2"))
                .toList();
    }

    /** Returns whether a node's error in an older recording means that the node stayed silent. */
    public static boolean saysNoAnswer(String error) {
        return error.startsWith("no answer");
    }

    /** Classifies the cause of a broken link. */
    public static LinkFailure linkFailure(String cause) {
        if (cause.contains("injected fault")) {
            return LinkFailure.INJECTED;
        }
        return cause.matches("(?s)refused, .*|.*(certificate|TLS|feature level).*")
                ? LinkFailure.REJECTED
                : LinkFailure.OTHER;
    }

    /** Splits one of the connection problems that a status lists. */
    public static LinkProblem linkProblem(String problem) {
        String[] parts = problem.split(": ", 2);
        String cause = parts.length < 2 ? "" : parts[1];
        return new LinkProblem(parts[0], linkFailure(cause), cause);
    }
}
