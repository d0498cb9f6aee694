package io.raftd.text;

import static io.raftd.text.Advice.NEXT;
import static io.raftd.text.Advice.SEPARATOR;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the messages that the protocol carries as plain text: in a response, a status, an event, or
 * a recording of those. Nodes of every feature level write these forms, so they must not change.
 *
 * <p>No other class may take one of the project's messages apart. Within a process, pass an
 * {@link Advice} or another value with fields.
 */
public final class WireText {
    private static final String UNCHANGED = SEPARATOR + Advice.UNCHANGED;

    /** A word as {@link ShellWord} writes it. A comma before a space belongs to prose. */
    private static final String WORD = "(?:[\\p{L}\\p{N}_./@%+=\\[\\]-]|[,:](?! )|'[^']*'|\\\\.)++";

    /** A step that ends in a command: what leads up to the command, and its words. */
    private static final String COMMAND =
            "(|[^;]*?: )raftctl((?: " + WORD + ")++)(?=; |, then |\\z)";

    /** A node's reason for having no connection to a peer. */
    public record LinkProblem(String peer, String cause) {}

    private WireText() {}

    /** Quotes what a user wrote for a message, so that no part of it is read as a step. */
    public static String quoted(String text) {
        return "'" + text.replace(SEPARATOR, ";\\x20") + "'";
    }

    /** Splits a message. The result has no steps if the message gives no advice. */
    public static Advice advice(String message) {
        int at = message.indexOf(NEXT);
        return at < 0
                ? Advice.of(message)
                : new Advice(
                        message.substring(0, at), steps(message.substring(at + NEXT.length())));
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

    /** The wire carries no deeds, so a person must judge a condition or an alternative. */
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

    /** Returns a message without its steps. */
    public static String problem(String message) {
        return advice(message).problem();
    }

    /** Returns whether a message says that nothing changed. */
    public static boolean saysUnchanged(String message) {
        return problem(message).endsWith(UNCHANGED);
    }

    /** Returns a message without its steps, and without saying that nothing changed. */
    public static String cause(String message) {
        String problem = problem(message);
        return saysUnchanged(message)
                ? problem.substring(0, problem.length() - UNCHANGED.length())
                : problem;
    }

    /** Returns whether a message starts with the id of this node. */
    public static boolean startsWithNode(String message, String node) {
        return message.startsWith(node + " ") || message.startsWith(node + ":");
    }

    /** Returns whether the steps of a message include this command. */
    public static boolean suggests(String message, Step command) {
        return advice(message).steps().stream()
                .anyMatch(step -> step.arguments().equals(command.arguments()));
    }

    /** Returns whether a node's error in an older recording means that the node stayed silent. */
    public static boolean saysNoAnswer(String error) {
        return error.startsWith("no answer");
    }

    /** Classifies the error of a connection, which nodes and the JDK report only as text. */
    public static LinkFailure linkFailure(@Nullable String error) {
        if ("connection refused".equalsIgnoreCase(error)) {
            return LinkFailure.REFUSED;
        } else if (error != null && error.contains("injected fault")) {
            return LinkFailure.INJECTED;
        }
        return error != null && error.matches("(?s)refused, .*|.*(certificate|TLS|feature level).*")
                ? LinkFailure.REJECTED
                : LinkFailure.OTHER;
    }

    /** Splits one of the connection problems that a status lists. */
    public static LinkProblem linkProblem(String problem) {
        String[] parts = problem.split(": ", 2);
        return new LinkProblem(parts[0], parts.length < 2 ? "" : parts[1]);
    }
}
