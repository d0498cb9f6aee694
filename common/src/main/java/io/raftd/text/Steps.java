package io.raftd.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds and prints lists of {@link Step}s. */
public final class Steps {
    private static final String NEXT = "next: ";

    private Steps() {}

    /** Returns steps that have neither a manual action nor a command. */
    public static List<Step> prose(String... texts) {
        List<Step> steps = new ArrayList<>();
        for (String text : texts) {
            steps.add(Step.of(text));
        }
        return steps;
    }

    /** Returns one line for each step. */
    public static List<String> lines(List<Step> steps) {
        return steps.stream().map(Step::toString).toList();
    }

    /** Returns one line for each step. What is to be done starts with "next:" or "then:". */
    public static List<String> labelled(List<Step> steps) {
        List<String> lines = new ArrayList<>();
        String label = NEXT;
        for (Step step : steps) {
            if (step.kind() == Step.Kind.NEXT) {
                lines.add(label + step);
                label = "then: ";
            } else {
                lines.add(step.toString());
            }
        }
        return List.copyOf(lines);
    }

    /** Returns the labelled line of the first thing to do, for places with little space. */
    public static @Nullable String firstLine(List<Step> steps) {
        return steps.stream()
                .filter(step -> step.kind() == Step.Kind.NEXT)
                .map(step -> NEXT + step)
                .findFirst()
                .orElse(null);
    }

    /** Returns the arguments of the first command, or none. */
    public static List<String> firstCommand(List<Step> steps) {
        return steps.stream()
                .map(Step::arguments)
                .filter(arguments -> !arguments.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
