package io.raftctl.events.timeline;

import io.raftctl.events.timeline.LeaderChange.Cause;

/** Why there was an election, and the words for it, which follow a comma. */
record ElectionCause(Cause cause, String words) {}
