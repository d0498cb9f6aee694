package io.raftctl.cluster;

import io.raftctl.output.Tone;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Quorum;
import io.raftd.text.Phrases;

/**
 * A one-line summary of a cluster's health. The commands {@code status}, {@code health} and
 * {@code doctor} print it as their first line. The dashboard shows it too.
 *
 * @param word "healthy", "degraded", "unavailable", "diverged" or "no answer"
 * @param leader for example "leader n1, term 7" or "no leader"
 * @param voters for example "2 of 3 voters up, can lose none"; empty if the voters are unknown
 */
public record ClusterSummary(String word, Tone tone, String leader, String voters) {
    public static ClusterSummary of(ClusterView view) {
        if (!view.isAnswered()) {
            return new ClusterSummary("no answer", Tone.BAD, "leader unknown", "");
        }
        String leader = view.leader() == null
                ? "no leader"
                : "leader " + view.leader() + ", term " + view.term();
        String voters = voters(view);
        if (view.isDiverged()) {
            return new ClusterSummary("diverged", Tone.BAD, leader, voters);
        }
        return switch (view.health()) {
            case HEALTHY -> new ClusterSummary("healthy", Tone.GOOD, leader, voters);
            case DEGRADED -> new ClusterSummary("degraded", Tone.WARNING, leader, voters);
            case UNAVAILABLE -> new ClusterSummary("unavailable", Tone.BAD, leader, voters);
        };
    }

    private static String voters(ClusterView view) {
        Quorum quorum = view.quorum();
        if (quorum == null) {
            return "";
        }
        if (!quorum.isThere()) {
            return quorum.toString();
        }
        return quorum.reachable() + " of " + Phrases.count(quorum.voters(), "voter")
                + " up, can lose " + (view.canLose() == 0 ? "none" : view.canLose());
    }

    public String line() {
        return word + afterWord();
    }

    /** Returns the line without its first word, for callers that print that word in colour. */
    public String afterWord() {
        return ": " + leader + (voters.isEmpty() ? "" : "; " + voters);
    }
}
