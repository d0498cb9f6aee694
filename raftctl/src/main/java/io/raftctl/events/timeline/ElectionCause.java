package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Cause;

/**
 * The reason for a leader election.
 *
 * @param words a clause for the sentence that explains the election, such as "after n1 was stopped"
 * @param brief the reason in a few words, such as "n1 was stopped"
 */
record ElectionCause(Cause cause, String brief, String words) {
    /** Creates a cause whose clause is the word "after" followed by {@code brief}. */
    ElectionCause(Cause cause, String brief) {
        this(cause, brief, "after " + brief);
    }
}
