package io.raftctl.events.timeline;

import io.raftd.text.Phrases;

/** Describes a change of leader in a few words, for tables and the dashboard. */
public final class LeaderChangeText {
    private LeaderChangeText() {}

    /** Returns the new leader, or "none" if the cluster lost its leader. */
    public static String leader(LeaderChange change) {
        return change.hasLeader() ? change.leader() : "none";
    }

    /** Returns the reason, such as "n2 handed over". */
    public static String why(LeaderChange change) {
        return change.why();
    }

    /** Returns how long the cluster had no leader, such as "11 ms", or "-" if unknown. */
    public static String leaderless(LeaderChange change) {
        Long ms = change.leaderlessMs();
        return ms == null ? "-" : Phrases.duration(ms);
    }
}
