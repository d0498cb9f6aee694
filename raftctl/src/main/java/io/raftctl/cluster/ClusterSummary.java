package io.raftctl.cluster;

import io.raftctl.cli.output.Tone;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Verdict;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Quorum;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A one-line summary of a cluster's health. The commands {@code status}, {@code health} and
 * {@code doctor} print it as their first line. The dashboard shows it too.
 *
 * @param word the {@link Verdict}
 * @param leader for example "leader n1, term 7" or "no leader"
 * @param voters for example "2 of 3 voters up, can lose none"; empty if the voters are unknown
 */
public record ClusterSummary(String word, Tone tone, String leader, String voters) {
    public static ClusterSummary of(ClusterView view) {
        Verdict verdict = Assessment.of(view).verdict();
        Tone tone = switch (verdict) {
            case HEALTHY -> Tone.GOOD;
            case DEGRADED -> Tone.WARNING;
            case UNAVAILABLE, DIVERGED, NO_ANSWER -> Tone.BAD;
        };
        if (verdict == Verdict.NO_ANSWER) {
            return new ClusterSummary(verdict.word(), tone, "leader unknown", "");
        }
        String leader = view.leader() == null
                ? "no leader"
                : "leader " + view.leader() + ", term " + view.term();
        return new ClusterSummary(verdict.word(), tone, leader, voters(view, true));
    }

    /** Returns {@link #voters} for a narrow window, such as "2 of 3 up, can lose none". */
    public static String briefVoters(ClusterView view) {
        return view.isAnswered() ? voters(view, false) : "";
    }

    private static String voters(ClusterView view, boolean noun) {
        Quorum quorum = view.quorum();
        if (quorum == null) {
            return "";
        }
        Quorum up = new Quorum(quorum.voters(), view.votersUp());
        String all = noun ? Phrases.count(up.voters(), "voter") : String.valueOf(up.voters());
        String margin = up.isThere()
                ? "can lose " + (view.canLose() == 0 ? "none" : view.canLose())
                : up.needed() + " needed";
        return up.reachable() + " of " + all + " up, " + margin;
    }

    /** Returns a sentence for each member through which others were asked. */
    public static List<String> relays(ClusterView view) {
        Map<String, List<String>> byRelay = new TreeMap<>();
        for (NodeView node : view.nodes()) {
            String relay = node.contact().relay();
            if (relay != null && node.isReachable()) {
                byRelay.computeIfAbsent(relay, _ -> new ArrayList<>()).add(node.name());
            }
        }
        List<String> lines = new ArrayList<>();
        byRelay.forEach((relay, ids) -> lines.add(
                Phrases.and(ids.stream().sorted().toList()) + (ids.size() == 1 ? " was" : " were")
                        + " queried through " + relay + ", because this machine cannot reach "
                        + (ids.size() == 1 ? "it" : "them")));
        return lines;
    }

    public String line() {
        return word + afterWord();
    }

    /** Returns the line without its first word, for callers that print that word in colour. */
    public String afterWord() {
        return ": " + leader + (voters.isEmpty() ? "" : "; " + voters);
    }
}
