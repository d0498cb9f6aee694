package io.raftctl.doctor;

import io.raftctl.doctor.ClusterFacts.Answer;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Deed;
import io.raftd.text.Step;
import io.raftd.text.WireText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A check of {@code raftctl doctor} that finds members that cannot connect to each other, although
 * raftctl can reach both of them. To ignore brief reconnects, the check reports a connection only
 * if it is missing in both the first and the last status poll.
 */
final class ConnectionCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        for (Answer from : facts.members()) {
            lasting(facts, from).forEach((to, cause) -> {
                Answer other = member(facts, to);
                if (other != null) {
                    boolean oneWay = !lasting(facts, other).containsKey(from.name());
                    if (oneWay || from.name().compareTo(to) < 0) {
                        findings.add(unconnected(from, to, cause, oneWay));
                    }
                }
            });
        }
        return findings;
    }

    /**
     * Returns the member's connection errors by peer id. Includes only peers that were disconnected
     * in both the first and the last poll.
     */
    private static Map<String, String> lasting(ClusterFacts facts, Answer from) {
        Status before = facts.statusBefore(from.node());
        Map<String, String> lasting = problems(from.status());
        lasting.keySet().retainAll(before == null ? Set.of() : problems(before).keySet());
        return lasting;
    }

    /** Returns the ids of the members that have no connection to the node. */
    static List<String> unconnectedTo(ClusterFacts facts, String node) {
        return facts.members().stream()
                .filter(member -> problems(member.status()).containsKey(node))
                .map(Answer::name)
                .toList();
    }

    private static @Nullable Answer member(ClusterFacts facts, String id) {
        return facts.members().stream()
                .filter(member -> member.name().equals(id))
                .findFirst()
                .orElse(null);
    }

    private static Finding unconnected(Answer from, String to, String cause, boolean oneWay) {
        return Finding.of(
                        FindingCode.NO_CONNECTION,
                        List.of(from.name(), to),
                        from.name() + " cannot connect to " + to + ": " + cause,
                        Step.run("-e", from.node().address(), "status", "-o", "wide"))
                .first(Step.deed(
                        Deed.MEND_LINK,
                        "check the network and the firewalls between them",
                        from.name(),
                        to))
                .explained("The opposite direction " + (oneWay ? "works." : "fails too."))
                .with("from", from.name())
                .with("to", to)
                .with("cause", cause)
                .with("oneWay", oneWay);
    }

    /** Returns the connection errors in a status, by peer id. */
    private static Map<String, String> problems(Status status) {
        Map<String, String> problems = new TreeMap<>();
        for (String problem : status.getProblemsList()) {
            WireText.LinkProblem link = WireText.linkProblem(problem);
            problems.put(link.peer(), link.cause());
        }
        return problems;
    }
}
