package io.raftd.text;

import java.util.List;

/**
 * An error message that consists of a problem and the steps that solve it. Nodes, the storage layer
 * and the client library write such a message as one line: {@code problem; next: step; step}. That
 * line is readable as it is, in a log or in an older raftctl. A program can also split the line, to
 * print the steps below the problem.
 */
public record Advice(String problem, List<String> steps) {
    /** The words with which a problem ends if the request had no effect. */
    public static final String UNCHANGED = "nothing changed";

    private static final String NEXT = "; next: ";
    private static final String SEPARATOR = "; ";

    /** Splits a message. The result has no steps if the message gives no advice. */
    public static Advice split(String message) {
        int at = message.indexOf(NEXT);
        return at < 0
                ? new Advice(message, List.of())
                : new Advice(
                        message.substring(0, at),
                        List.of(message.substring(at + NEXT.length()).split(SEPARATOR)));
    }

    /** Returns whether the problem ends by saying that nothing changed. */
    public boolean saysUnchanged() {
        return problem.endsWith(SEPARATOR + UNCHANGED);
    }

    /** Returns the problem without that ending. */
    public String cause() {
        return saysUnchanged() ? problem.substring(0, problem.lastIndexOf(SEPARATOR)) : problem;
    }

    /** Returns the one-line message for a problem and its steps. */
    public static String join(String problem, String... steps) {
        return steps.length == 0 ? problem : problem + NEXT + String.join(SEPARATOR, steps);
    }

    /** Returns the escaped text for a terminal, with each step on its own line. */
    public String text() {
        StringBuilder text = new StringBuilder(TerminalText.escape(problem));
        String prefix = "\n  next: ";
        for (String step : steps) {
            text.append(prefix).append(TerminalText.escape(step));
            prefix = "\n        ";
        }
        return text.toString();
    }
}
