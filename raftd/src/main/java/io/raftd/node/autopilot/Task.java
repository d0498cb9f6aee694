package io.raftd.node.autopilot;

import io.raftd.names.AutopilotAction;
import io.raftd.names.TaskState;
import io.raftd.node.port.MembershipChange;
import io.raftd.raft.model.Member;

import org.jspecify.annotations.Nullable;

/**
 * The autopilot's next step for one node, such as adding it as a learner, and whether that step can
 * be taken now. The autopilot is the feature with which the leader changes the members without an
 * operator.
 *
 * @param reason why the leader takes the step, or why it does not yet. The text does not include
 *     the time left, so it stays the same while the task waits.
 * @param waitMs the time left until a required waiting period ends, or 0 if there is none
 * @param change the membership change that the leader submits, or null unless the state is ACTING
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

    /**
     * Returns a task whose state and reason are placeholders. Complete it with {@link #acting},
     * {@link #waiting}, {@link #heldBack} or {@link #blocked}.
     */
    static Task of(Member node, AutopilotAction action) {
        return new Task(node, action, TaskState.WAITING, "", 0, null);
    }
}
