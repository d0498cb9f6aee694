package io.raftctl.dashboard.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands that the operator types, one at a time and in the background. The results reach
 * the dashboard as events.
 */
public interface CommandShell {
    /** Returns the earlier commands, oldest first. */
    List<String> history();

    /** Asks for the completion of a text's last word, which comes as {@link UiEvent.Completed}. */
    void complete(String text);

    /**
     * Starts a command, and reports it with {@link UiEvent.CommandRan} until it has ended.
     *
     * @param columns the width to which the command may fit its output
     */
    void run(String line, int columns);

    /** Gives the running command the line that it waits for. Null ends its input. */
    void answer(@Nullable String line);

    /** Interrupts the running command, which then says how far it has come. */
    void stop();

    /** What a command is doing. */
    enum Phase {
        RUNNING,
        /** It waits for a line, such as the answer to the question at the end of its output. */
        ASKING,
        /** It waits for a line that must not be shown. */
        ASKING_SECRET,
        ENDED,
        /** The operator has asked to leave the dashboard, or to watch another cluster. */
        LEAVING
    }

    /**
     * How far a command has come. The texts may have control characters.
     *
     * @param command the command without its passwords
     * @param output the end of what it has printed
     * @param cut whether earlier output has been dropped
     * @param error the lines of its error, if it has ended with one
     */
    record Progress(
            String command,
            Phase phase,
            List<String> output,
            boolean cut,
            List<String> error,
            int exit) {}
}
