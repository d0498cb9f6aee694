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

    /** Returns text such as "n1 took over from n2 on request. No leader for 11 ms." */
    public static String sentence(LeaderChange change) {
        return headline(change)
                + (change.leaderlessMs() == null
                        ? ""
                        : ". No leader for " + leaderless(change) + ".");
    }

    /** Returns the first part of {@link #sentence}, such as "n1 took over from n2 on request". */
    public static String headline(LeaderChange change) {
        String leader = change.leader();
        String former = change.former();
        if (!change.hasLeader()) {
            return change.sentence();
        }
        if (change.why().equals(former + CauseFinder.HANDED_OVER)) {
            return leader + " took over from " + former + " on request";
        }
        if (!leader.equals(former) && change.why().startsWith(former + " ")) {
            return leader + " replaced " + former + ", which "
                    + change.why().substring((former + " ").length());
        }
        return leader
                + switch (change.cause()) {
                    case FIRST_ELECTION -> " won the first election";
                    case UNKNOWN -> " was elected";
                    default -> " was elected when " + change.why();
                };
    }
}
