package io.raftctl.doctor;

import io.raftctl.diagnosis.Answer;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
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

/**
 * A check of {@code raftctl doctor}. It verifies that all members agree on the leader and the term,
 * and that the term is stable.
 */
final class LeadershipCheck implements DoctorCheck {
    private static final Step HISTORY = Step.run("elections", "history", "--since", "10m");

    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        twoInOneTerm(facts, findings);
        Answer leader = facts.leader();
        if (leader != null) {
            for (Answer member : facts.members()) {
                Finding disagreement = disagreement(leader.status(), member);
                if (disagreement != null && !member.node().hasLostDirectory()) {
                    findings.add(disagreement);
                }
            }
        }
        risingTerm(facts, findings);
        return findings;
    }

    /**
     * Checks Election Safety (Raft dissertation, 3.6.3): each term has at most one leader. The
     * check covers the answers of all members in all polls.
     */
    private static void twoInOneTerm(ClusterFacts facts, List<Finding> findings) {
        Map<Long, TreeSet<String>> leaders = new TreeMap<>();
        for (TimedView poll : facts.polls()) {
            for (Answer member : Answer.members(poll.view())) {
                String leader = followed(member.status());
                if (!leader.isEmpty()) {
                    leaders.computeIfAbsent(member.status().getTerm(), term -> new TreeSet<>())
                            .add(leader);
                }
            }
        }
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
                            name + " still claims to lead term " + status.getTerm() + ", but "
                                    + actualLeader,
                            Step.run("-e", member.node().actualAddress(), "health", "--local"))
                    .first(Step.manual(
                            ManualAction.MEND_LINK, "check the network of " + name, name))
                    .explained(name + " cannot commit any write.");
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

    private static void risingTerm(ClusterFacts facts, List<Finding> findings) {
        Long before = highest(Answer.members(facts.first()));
        Long now = highest(facts.members());
        if (before != null && now != null && now > before) {
            findings.add(Finding.of(
                            FindingCode.TERM_RISES,
                            List.of(),
                            "the term rose from " + before + " to " + now + " in "
                                    + Phrases.duration(facts.elapsedMs())
                                    + ": elections are in progress",
                            HISTORY)
                    .with("termBefore", before)
                    .with("term", now)
                    .with("elapsedMs", facts.elapsedMs()));
        }
    }

    private static @Nullable Long highest(List<Answer> members) {
        return members.stream()
                .map(member -> member.status().getTerm())
                .max(Comparator.naturalOrder())
                .orElse(null);
    }
}
