package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Cause;

/**
 * The reason for a leader election.
 *
 * @param words a clause for the sentence that explains the election, such as "after n1 was stopped"
 */
record ElectionCause(Cause cause, String words) {}
