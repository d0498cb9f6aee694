package io.raftctl.cluster.view;

import io.raftd.names.AutopilotAction;
import io.raftd.names.TaskState;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The next step that the leader's autopilot takes for a node, or why it does not.
 *
 * @param waitMs how long the step must still wait for time alone
 */
public record AutopilotTask(
        String node,
        @Nullable String diskId,
        String address,
        AutopilotAction action,
        TaskState state,
        String reason,
        long waitMs) {
    /** Returns the tasks that a node reports. Only a leader has any. */
    public static List<AutopilotTask> of(Status node) {
        return node.getAutopilotTasksList().stream()
                .map(task -> new AutopilotTask(
                        task.getNode().getNode(),
                        ClusterViewBuilder.text(task.getNode().getDisk()),
                        task.getNode().getAddress(),
                        AutopilotAction.of(task.getAction()),
                        TaskState.of(task.getState()),
                        task.getReason(),
                        task.getWaitMs()))
                .toList();
    }

    /** Returns a sentence without its full stop, such as "The autopilot waits to ...". */
    public String sentence() {
        return "The autopilot " + state.describe(action, node, reason) + timeLeft();
    }

    private String timeLeft() {
        return waitMs == 0 ? "" : " (" + Phrases.duration((waitMs + 999) / 1000 * 1000) + " left)";
    }

    /** Returns the repairs that a leader delays, because their node keeps losing its data. */
    public static List<AutopilotTask> heldBack(Status node) {
        return of(node).stream()
                .filter(task -> task.state == TaskState.HELD_BACK)
                .toList();
    }
}
