package io.raftd.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to tell an operator about a problem of the cluster. Each method returns a copy with one more
 * line. A command always ends its line, so that it can be copied.
 *
 * @param lines all lines, without indentation
 * @param firstStep the first line that says what to do next, for places with little room
 * @param command the arguments of the first raftctl command in the lines
 * @param waits whether that command is {@code raftctl wait}
 */
public record Remedy(
        List<String> lines,
        @Nullable String firstStep,
        @Nullable String command,
        boolean waits) {
    public Remedy {
        lines = List.copyOf(lines);
    }

    /** Creates a remedy without lines. */
    public Remedy() {
        this(List.of(), null, null, false);
    }

    /** Adds an explanation, or a step for later. */
    public Remedy line(String text) {
        return add(text, false, null);
    }

    /** Adds a line that ends with a raftctl command. */
    public Remedy line(String lead, String arguments) {
        return add(lead + " raftctl " + arguments, false, arguments);
    }

    /** Adds what to do next. */
    public Remedy next(String step) {
        return add("next: " + step, true, null);
    }

    /** Adds what to do next, ending with a raftctl command. */
    public Remedy next(String lead, String arguments) {
        return add("next: " + lead + " raftctl " + arguments, true, arguments);
    }

    /** Adds a raftctl command to run next. */
    public Remedy run(String arguments) {
        return add("next: raftctl " + arguments, true, arguments);
    }

    /** Adds a condition of {@code raftctl wait} to wait for next. */
    public Remedy await(String condition) {
        return waiting(run("wait " + condition));
    }

    /** Adds what to do next, and the condition to wait for afterwards. */
    public Remedy thenWait(String step, String condition) {
        return waiting(next(step + ", then:", "wait " + condition));
    }

    private Remedy waiting(Remedy longer) {
        return new Remedy(longer.lines, longer.firstStep, longer.command, waits || command == null);
    }

    private Remedy add(String line, boolean isStep, @Nullable String arguments) {
        List<String> more = new ArrayList<>(lines);
        more.add(line);
        return new Remedy(
                more,
                firstStep == null && isStep ? line : firstStep,
                command == null ? arguments : command,
                waits);
    }
}
