package io.raftctl.cli;

import io.raftctl.cli.output.TextPage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One command line as it runs: its words, its place in a script, and what it has done so far. */
public final class Invocation {
    /** Receives the results of a command line as values, for a verb that shows them its own way. */
    public interface Listener {
        /**
         * Called before the verb runs. Throws a {@link Failure} to refuse it.
         *
         * @param changes whether the verb's {@link Effect}, or a user's command, may change
         *     anything
         * @param needsTerminal see {@link Verb#needsTerminal}
         */
        void starting(boolean changes, boolean needsTerminal);

        /** Returns whether the user sees the output as it comes, so that progress is of use. */
        boolean showsProgress();

        /** Called for each page of text, which also goes to standard output. */
        void printed(TextPage page);

        /** Called when a dry run prints its plan, which leaves out the question. */
        void planned(ChangePlan plan);

        /** Called instead of printing the error. */
        void failed(Failure failure);
    }

    private final @Nullable Invocation parent;
    private final String origin;
    private final @Nullable Listener listener;
    private final String[] args;
    private boolean reported;
    private volatile boolean changed;
    private volatile boolean nestedLineChanged;
    private volatile @Nullable Failure interruption;

    /** {@code origin} is the location of the line in a script, or empty outside scripts. */
    Invocation(
            @Nullable Invocation parent,
            String origin,
            @Nullable Listener listener,
            String... args) {
        this.parent = parent;
        this.origin = origin;
        this.listener = listener;
        this.args = args;
    }

    String origin() {
        return origin;
    }

    @Nullable
    Listener listener() {
        return listener;
    }

    /** Returns the words of the command line. */
    public List<String> arguments() {
        return List.of(args);
    }

    /** Returns whether this line belongs to a script that the shell reads from standard input. */
    public boolean isScriptOnStdin() {
        return origin.startsWith("stdin:");
    }

    /**
     * Records that the verb's change has taken effect. A later error, such as a failure to print
     * the result, is then not reported as "nothing changed".
     */
    public void changed() {
        changed = true;
        if (parent != null) {
            parent.nestedLineChanged = true;
        }
    }

    /** Returns whether this line belongs to a script that has changed something. */
    boolean hasScriptChanged() {
        return !origin.isEmpty() && parent != null && parent.nestedLineChanged;
    }

    boolean hasChanged() {
        return changed;
    }

    /**
     * Sets the error to report if the verb is interrupted from now on. Null means the usual one.
     */
    public void ifInterrupted(@Nullable Failure failure) {
        interruption = failure;
    }

    @Nullable
    Failure interruption() {
        return interruption;
    }

    /** Records that an error message has been printed. */
    void reported() {
        reported = true;
    }

    /** Returns whether an error message has been printed. */
    boolean isReported() {
        return reported;
    }

    /** Returns whether another verb, such as {@code raftctl shell}, runs this command line. */
    public boolean isNested() {
        return parent != null;
    }
}
