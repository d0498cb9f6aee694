package io.raftctl.dashboard.model;

import java.util.List;

/**
 * Does what the dashboard asks for, elsewhere; each call is answered by an {@link Answer}, as an
 * occasion.
 */
public interface ActionRunner {
    /** Finds out what the deed would change, and changes nothing. */
    void plan(Action deed);

    /** Does it; the operator has agreed. */
    void perform(Action deed);

    /**
     * How a deed went.
     *
     * @param planned whether it was only planned
     * @param exit of the verb; 0: done, or free to be done
     * @param lines what the verb said
     */
    record Answer(Action deed, boolean planned, int exit, List<String> lines) {
        public Answer {
            lines = List.copyOf(lines);
        }
    }
}
