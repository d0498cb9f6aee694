package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftd.names.NodeRole;
import io.raftd.protocol.wire.Status;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds members that disagree on the leader or the term, and a term that keeps rising. */
final class LeadershipCheck {
    private static final Step HISTORY = Step.run("elections", "history", "--since", "10m");

    private LeadershipCheck() {}

    static List<Finding> of(Comparison polls) {
        List<Finding> findings = new ArrayList<>();
        Status leader = polls.leader();
        if (leader != null) {
            for (Answer member : polls.members()) {
                Finding disagreement = disagreement(leader, member);
                if (disagreement != null && !member.node().hasLostDirectory()) {
                    findings.add(disagreement);
                }
            }
        }
        risingTerm(polls, findings);
        return findings;
    }

    /**
     * Checks Election Safety (Raft dissertation, 3.6.3): each term has at most one leader. The
     * check covers the answers of all members in all polls.
     */
    static List<Finding> twoInOneTerm(Comparison polls) {
        Map<Long, TreeSet<String>> leaders = new TreeMap<>();
        for (ClusterView poll : Comparison.allPolls(polls.now())) {
            for (Answer member : Answer.members(poll)) {
                String leader = followed(member.status());
                if (!leader.isEmpty()) {
                    leaders.computeIfAbsent(member.status().getTerm(), term -> new TreeSet<>())
                            .add(leader);
                }
            }
        }
        List<Finding> findings = new ArrayList<>();
        leaders.forEach((term, names) -> {
            if (names.size() > 1) {
                findings.add(Finding.of(
                                FindingCode.TWO_LEADERS,
                                List.copyOf(names),
                                "term " + term + " has more than one leader: " + Phrases.and(names),
                                Step.run("log", "compare"))
                        .with("term", term)
                        .with("leaders", List.copyOf(names)));
            }
        });
        return findings;
    }

    private static String followed(Status status) {
        return leads(status) ? status.getNode() : status.getLeader();
    }

    private static boolean leads(Status status) {
        return NodeRole.LEADER.is(status.getRole());
    }

    private static @Nullable Finding disagreement(Status leader, Answer member) {
        Status status = member.status();
        String name = member.name();
        String actualLeader = leader.getNode() + " leads term " + leader.getTerm();
        Finding finding = null;
        if (leads(status) && status.getTerm() < leader.getTerm()) {
            finding = Finding.of(
                            FindingCode.OLD_LEADER,
                            name,
                            name + " still claims to be the leader of term " + status.getTerm()
                                    + ", but " + actualLeader,
                            Step.run("-e", member.node().actualAddress(), "health", "--local"))
                    .first(Step.manual(
                            ManualAction.MEND_LINK, "check the network of " + name, name))
                    .explained(name + " cannot commit any writes.");
        } else if (status.getTerm() != leader.getTerm()) {
            finding = Finding.of(
                    FindingCode.OTHER_TERM,
                    name,
                    name + " is in term " + status.getTerm() + ", but " + actualLeader,
                    HISTORY);
        } else if (status.getLeader().isEmpty()) {
            finding = Finding.of(
                    FindingCode.KNOWS_NO_LEADER,
                    name,
                    name + " has no leader, but " + actualLeader,
                    Step.run("-e", member.node().actualAddress(), "health", "--local"));
        }
        return finding == null
                ? null
                : finding.groupedBy(status.getTerm(), leader.getNode())
                        .with("role", status.getRole())
                        .with("follows", followed(status))
                        .with("term", status.getTerm())
                        .with("leaderTerm", leader.getTerm());
    }

    private static void risingTerm(Comparison polls, List<Finding> findings) {
        Long before = highest(Answer.members(polls.first()));
        Long now = highest(polls.members());
        // One step from a leader to the next is a transfer of leadership, and is over.
        int usual = polls.first().leaderNode() != null && polls.leader() != null ? 1 : 0;
        if (before != null && now != null && now - before > usual) {
            findings.add(Finding.of(
                            FindingCode.TERM_RISES,
                            List.of(),
                            "the term rose from " + before + " to " + now + " in "
                                    + Phrases.duration(polls.elapsedMs())
                                    + ": elections are in progress",
                            HISTORY)
                    .with("termBefore", before)
                    .with("term", now)
                    .with("elapsedMs", polls.elapsedMs()));
        }
    }

    private static @Nullable Long highest(List<Answer> members) {
        return members.stream()
                .map(member -> member.status().getTerm())
                .max(Comparator.naturalOrder())
                .orElse(null);
    }
}
