package io.raftctl.cluster.view;

import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;

/**
 * The number of voters in a cluster and how many of them are reachable. A quorum is more than half
 * of the voters.
 */
public record Quorum(int voters, int reachable) {
    public int needed() {
        return Voters.majority(voters);
    }

    public boolean isThere() {
        return reachable >= needed();
    }

    /**
     * Returns how many more voters can fail without losing the quorum. The result is never
     * negative.
     */
    public int canLose() {
        return Math.max(0, reachable - needed());
    }

    /** Says what fails, and until when, if there is no quorum. */
    public String outage() {
        return "writes and linearizable reads fail until " + needed() + " of " + voters
                + (voters == 1 ? " voter is up" : " voters are up");
    }

    @Override
    public String toString() {
        return reachable + " of " + Phrases.count(voters, "voter") + " up, " + needed() + " needed";
    }
}
