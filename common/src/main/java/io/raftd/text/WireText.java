package io.raftd.text;

import static io.raftd.text.Advice.NEXT;
import static io.raftd.text.Advice.SEPARATOR;

import java.util.List;

/**
 * Reads the messages that the protocol carries as plain text: in a response, a status, an event, or
 * a recording of those. Nodes of every feature level write these forms, so they must not change.
 *
 * <p>No other class may take one of the project's messages apart. Within a process, pass an
 * {@link Advice} or another value with fields.
 */
public final class WireText {
    private static final String UNCHANGED = SEPARATOR + Advice.UNCHANGED;

    /** A node's reason for having no connection to a peer. */
    public record LinkProblem(String peer, String cause) {}

    private WireText() {}

    /** Splits a message. The result has no steps if the message gives no advice. */
    public static Advice advice(String message) {
        int at = message.indexOf(NEXT);
        return at < 0
                ? Advice.of(message)
                : new Advice(
                        message.substring(0, at),
                        List.of(message.substring(at + NEXT.length()).split(SEPARATOR)));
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
    public static boolean suggests(String message, String command) {
        return advice(message).steps().stream().anyMatch(step -> step.contains(command));
    }

    /** Returns whether a node's error in an older recording means that the node stayed silent. */
    public static boolean saysNoAnswer(String error) {
        return error.startsWith("no answer");
    }

    /** Splits one of the connection problems that a status lists. */
    public static LinkProblem linkProblem(String problem) {
        String[] parts = problem.split(": ", 2);
        return new LinkProblem(parts[0], parts.length < 2 ? "" : parts[1]);
    }
}
