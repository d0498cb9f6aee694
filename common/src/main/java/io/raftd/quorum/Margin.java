package io.raftd.quorum;

import io.raftd.text.Phrases;

/** How many voters there are, how many of them work, and how many of those may fail. */
public record Margin(int voters, int working, int canLose) {
    public int needed() {
        return Voters.majority(voters);
    }

    @Override
    public String toString() {
        return working + " of " + Phrases.count(voters, "voter") + " up, " + needed() + " needed";
    }
}
