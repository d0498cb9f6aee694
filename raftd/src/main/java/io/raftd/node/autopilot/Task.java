package io.raftd.node.autopilot;

import io.raftd.names.AutopilotAction;
import io.raftd.names.TaskState;
import io.raftd.node.port.MembershipChange;
import io.raftd.raft.model.Member;

import org.jspecify.annotations.Nullable;

/**
 * The autopilot's next step for one node.
 *
 * @param reason why it takes the step, or why it does not. The text does not change with time.
 * @param waitMs how long the step must still wait for time alone
 * @param change what the leader submits, or null unless the state is ACTING
 */
public record Task(
        Member node,
        AutopilotAction action,
        TaskState state,
        String reason,
        long waitMs,
        @Nullable MembershipChange change) {
    Task acting(String why, MembershipChange next) {
        return new Task(node, action, TaskState.ACTING, why, 0, next);
    }

    Task waiting(String why, long ms) {
        return new Task(node, action, TaskState.WAITING, why, ms, null);
    }

    Task heldBack(String why, long ms) {
        return new Task(node, action, TaskState.HELD_BACK, why, ms, null);
    }

    Task blocked(String why) {
        return new Task(node, action, TaskState.BLOCKED, why, 0, null);
    }

    /** Returns a task that is not decided yet. */
    static Task of(Member node, AutopilotAction action) {
        return new Task(node, action, TaskState.WAITING, "", 0, null);
    }
}
