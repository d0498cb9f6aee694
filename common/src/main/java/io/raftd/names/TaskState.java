package io.raftd.names;

import org.jspecify.annotations.Nullable;

/** Where one of the autopilot's tasks stands. */
public enum TaskState implements Named {
    /** The autopilot is taking the step. */
    ACTING,
    /** It takes the step by itself once a pause has passed or the nodes are ready. */
    WAITING,
    /** The node has needed too many repairs, so the next one is delayed. */
    HELD_BACK,
    /** The step is not safe, or not the autopilot's to take. It needs an operator. */
    BLOCKED;

    /** Returns whether an operator need only wait. */
    public boolean isUnderWay() {
        return this == ACTING || this == WAITING;
    }

    /**
     * Returns a sentence such as "waits to make n4 a voter: ...", with the autopilot as subject.
     */
    public String describe(AutopilotAction action, String node, String reason) {
        String verb = switch (this) {
            case ACTING -> "is about to ";
            case WAITING, HELD_BACK -> "is waiting to ";
            case BLOCKED -> "does not ";
        };
        return verb + action.planned(node) + ": " + reason;
    }

    public static TaskState of(@Nullable String word) {
        return Named.find(values(), word, BLOCKED);
    }
}
