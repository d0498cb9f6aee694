package io.raftd.text;

import java.io.Serializable;
import java.util.List;

/**
 * A problem and the steps that solve it. On a terminal, the steps go below the problem. In a log
 * and on the wire, both share one line: {@code problem; next: step; step}.
 */
public record Advice(String problem, List<Step> steps) implements Serializable {
    /** The words with which a problem ends if the request had no effect. */
    public static final String UNCHANGED = "nothing changed";

    static final String NEXT = "; next: ";
    static final String SEPARATOR = "; ";

    public Advice {
        steps = List.copyOf(steps);
    }

    public static Advice of(String problem, String... steps) {
        return new Advice(problem, Steps.prose(steps));
    }

    /** Returns the one-line message for a problem and its steps. */
    public static String join(String problem, String... steps) {
        return of(problem, steps).toString();
    }

    /** Returns a copy whose problem starts with {@code context} and a colon. */
    public Advice within(String context) {
        return new Advice(context + ": " + problem, steps);
    }

    /** Returns the escaped text for a terminal, with each step on its own line. */
    public String text() {
        StringBuilder text = new StringBuilder(TerminalText.escape(problem));
        String prefix = "\n  next: ";
        for (Step step : steps) {
            text.append(prefix).append(TerminalText.escape(step.toString()));
            prefix = "\n        ";
        }
        return text.toString();
    }

    /** Returns the one-line message. */
    @Override
    public String toString() {
        return steps.isEmpty()
                ? problem
                : problem + NEXT + String.join(SEPARATOR, Steps.lines(steps));
    }
}
