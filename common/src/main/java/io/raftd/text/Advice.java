package io.raftd.text;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/**
 * A problem and the steps that solve it. On a terminal, the steps go below the problem. In a log,
 * all shares one line: {@code problem; nothing changed; next: step; step}.
 *
 * @param unchanged whether the reader is told that the request had no effect
 */
public record Advice(String problem, boolean unchanged, List<Step> steps) implements Serializable {
    /** The words that follow the problem if the request had no effect. */
    public static final String UNCHANGED = "nothing changed";

    /** Says nothing. */
    public static final Advice NONE = of("");

    static final String NEXT = "; next: ";
    static final String SEPARATOR = "; ";

    public Advice {
        steps = List.copyOf(steps);
    }

    public Advice(String problem, List<Step> steps) {
        this(problem, false, steps);
    }

    /** Returns advice whose steps are prose. A raftctl command needs a {@link Step}. */
    public static Advice of(String problem, String... steps) {
        return new Advice(problem, Steps.prose(steps));
    }

    public static Advice of(String problem, Step step) {
        return new Advice(problem, List.of(step));
    }

    /** Returns the one-line message for a problem and its steps. */
    public static String join(String problem, String... steps) {
        return of(problem, steps).toString();
    }

    /** Returns a copy with one more step. */
    public Advice then(Step step) {
        List<Step> all = new ArrayList<>(steps);
        all.add(step);
        return new Advice(problem, unchanged, all);
    }

    /** Returns a copy with the same steps for another problem. */
    public Advice about(String otherProblem) {
        return new Advice(otherProblem, unchanged, steps);
    }

    /** Returns a copy whose problem starts with {@code context} and a colon. */
    public Advice within(String context) {
        return about(context + ": " + problem);
    }

    /** Returns a copy which adds that nothing changed. */
    public Advice withoutEffect() {
        return new Advice(problem, true, steps);
    }

    /** Returns the message without its steps. */
    public String summary() {
        return unchanged ? problem + SEPARATOR + UNCHANGED : problem;
    }

    /** Returns the escaped text for a terminal, with each step on its own line. */
    public String text() {
        StringBuilder text = new StringBuilder(TerminalText.escape(summary()));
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
                ? summary()
                : summary() + NEXT + String.join(SEPARATOR, Steps.lines(steps));
    }
}
