package io.raftctl.dashboard.model;

import io.raftctl.cli.output.TextPage;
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
     * Ends {@link Action.Messages}, which answers again whenever the node has written more, and the
     * dry run of an undo, which may take long.
     */
    default void stopFollowing() {}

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
     * @param lines the command's output, without its error
     * @param page the last page of text in that output, with the tone of each line
     * @param question what the command would ask, if this is a dry run and it asks anything
     * @param problem the command's error, or null if it reported none
     */
    record Answer(
            Action action,
            boolean planned,
            int exit,
            List<String> lines,
            List<TextPage.Line> page,
            @Nullable String question,
            @Nullable Problem problem) {
        public Answer {
            lines = List.copyOf(lines);
            page = List.copyOf(page);
        }
    }

    /**
     * Why a command failed.
     *
     * @param explanation the details and the next steps, as indented lines
     */
    record Problem(String reason, List<String> explanation) {}
}
