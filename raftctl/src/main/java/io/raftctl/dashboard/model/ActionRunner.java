package io.raftctl.dashboard.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operator's dashboard actions asynchronously. The result of each call reaches the
 * dashboard later as a {@link UiEvent.Answered} event.
 */
public interface ActionRunner {
    /** Starts a dry run, which reports what the action would change. */
    void plan(Action action);

    /** Starts an action that the operator has confirmed. */
    void perform(Action action);

    /**
     * Returns the name that the user has given the cluster, if the user's configuration marks the
     * cluster as production. Otherwise returns null.
     */
    default @Nullable String production() {
        return null;
    }

    /**
     * The result of an action or of its dry run.
     *
     * @param planned true for a dry run
     * @param exit the command's exit code; for a dry run, 0 means that the action is allowed
     * @param lines the command's output
     */
    record Answer(Action action, boolean planned, int exit, List<String> lines) {
        public Answer {
            lines = List.copyOf(lines);
        }
    }
}
