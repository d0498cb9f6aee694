package io.raftctl.lab.drill;

import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A drill that isolates the leader in a minority while the majority elects a new leader. It checks
 * that the old leader can neither commit writes nor serve reads.
 *
 * <p>The old leader runs with a long election timeout, so it is slow to step down. This gives the
 * drill time to observe two leaders.
 */
final class SplitBrainDrill extends DrillScenario {
    private static final String OLD = "n1";
    private static final List<String> MINORITY = List.of(OLD, "n2");
    private static final List<String> MAJORITY = List.of("n3", "n4", "n5");
    private static final int NEEDED = 3;

    /** The timeout for requests to the old leader, which cannot complete them. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(1);

    static final DrillSetup SETUP =
            new DrillSetup(5, Map.of(OLD, List.of("--election-timeout", "20s")), Set.of());

    private long lastCommonIndex;
    private long oldTerm;
    private @Nullable LogLine uncommitted;
    private @Nullable ClientReply oldLeaderReply;

    SplitBrainDrill(DrillCluster cluster, DrillRunner runner) {
        super(cluster, runner);
    }

    @Override
    void run() {
        runner.step(
                "one-leader",
                "Write before=1 and transfer leadership to n1",
                "n1 is the only leader, and the write is acknowledged",
                this::oneLeader);
        runner.step(
                "two-leaders",
                "Cut n1 and n2 off from n3, n4 and n5",
                "two nodes act as the leader, in different terms",
                this::twoLeaders);
        runner.step(
                "old-leader-cannot-commit",
                "Ask n1 to write split/old=1",
                "n1 appends the entry but cannot replicate it to a majority",
                this::oldLeaderCannotCommit);
        runner.step(
                "no-false-answer",
                "Check how n1 answers its clients",
                "n1 does not acknowledge the write or serve a stale read",
                this::noFalseAnswer);
        runner.step(
                "elected-by-a-majority",
                "Ask each node how it voted",
                "a majority elected the new leader without n1 and n2",
                this::electedByMajority);
        runner.step(
                "majority-goes-on",
                "Ask the new leader to write split/new=2",
                "the majority commits and acknowledges the write",
                this::majorityGoesOn);
        runner.step(
                "one-leader-again",
                "Heal the partition",
                "n1 sees the newer term and becomes a follower",
                this::oneLeaderAgain);
        runner.step(
                "only-the-uncommitted-is-cut",
                "Compare the logs",
                "the uncommitted entry is replaced, and all logs match",
                this::onlyTheUncommittedIsCut);
        runner.step(
                "nothing-acknowledged-is-lost",
                "Read all keys with linearizable reads",
                "no acknowledged write is lost, and split/old does not exist",
                evidence -> {
                    readAll(evidence);
                    expectAbsent(evidence, "split/old");
                });
    }

    private void oneLeader(Evidence evidence) {
        write(evidence, "before", "1");
        find(() -> {
            boolean leads = probe(OLD, NodeReport::leads) != null;
            if (!leads) {
                cluster.transferLeadership(OLD);
            }
            return leads ? agreed(cluster.nodes()) : null;
        });
        NodeReport old = expectOneLeader(evidence, cluster.nodes());
        compareLogs(evidence, cluster.nodes());
        evidence.expect(
                old != null && old.id().equals(OLD),
                old == null
                        ? "the nodes do not agree on a leader"
                        : "all nodes agree on leader " + old.id());
        oldTerm = old == null ? 0 : old.term();
        lastCommonIndex = old == null ? 0 : old.lastIndex();
    }

    /**
     * Partitions the cluster and waits for a new leader. After that election, this method asks the
     * old leader for its status. This order proves that both nodes were leaders at the same time.
     */
    private void twoLeaders(Evidence evidence) {
        cluster.partition(List.of(Set.copyOf(MINORITY), Set.copyOf(MAJORITY)));
        NodeReport winner = find(() -> leader(MAJORITY));
        NodeReport old = leader(MINORITY);
        evidence.expect(
                winner != null && winner.term() > oldTerm,
                winner == null ? "n3, n4 and n5 have no leader" : winner.line());
        evidence.expect(
                old != null && old.term() == oldTerm,
                old == null
                        ? "n1 and n2 no longer have a leader"
                        : old.line() + " (after that election)");
    }

    private @Nullable NodeReport leader(List<String> side) {
        return reportsOf(side).stream().filter(NodeReport::leads).findFirst().orElse(null);
    }

    private void oldLeaderCannotCommit(Evidence evidence) {
        oldLeaderReply = cluster.putAt(OLD, "split/old", "1", CLIENT_TIMEOUT);
        uncommitted = find(() -> findEntry("split/old"));
        if (uncommitted == null) {
            evidence.expect(false, "n1: split/old is not in its log");
            return;
        }
        LogLine entry = uncommitted;
        cluster.await(WAIT_TIMEOUT, () -> hasEntry("n2", entry));
        List<String> holders =
                cluster.nodes().stream().filter(node -> hasEntry(node, entry)).toList();
        evidence.expect(holders.contains(OLD) && entry.term() == oldTerm, "n1: " + entry);
        evidence.expect(
                holders.size() < NEEDED,
                "the entry is on " + holders.size() + " of 5 nodes (" + Phrases.and(holders) + "); "
                        + NEEDED + " are needed");
        expectStatus(evidence, OLD, old -> old.commitIndex() < entry.index());
    }

    private boolean hasEntry(String node, LogLine entry) {
        return entry.equals(cluster.entry(node, entry.index()));
    }

    /** Searches for the key in the entries that the old leader appended after the partition. */
    private @Nullable LogLine findEntry(String key) {
        NodeReport old = probe(OLD);
        for (long i = lastCommonIndex + 1; old != null && i <= old.lastIndex(); i++) {
            LogLine line = cluster.entry(OLD, i);
            if (line != null && line.summary().contains(key)) {
                return line;
            }
        }
        return null;
    }

    private void noFalseAnswer(Evidence evidence) {
        evidence.expect(
                oldLeaderReply != null && oldLeaderReply.code() == ErrorCode.UNKNOWN_OUTCOME,
                "put split/old 1 at n1: " + oldLeaderReply);
        ClientReply read = cluster.getAt(OLD, "before", CLIENT_TIMEOUT);
        evidence.expect(read.isUnavailable(), "get before at n1: " + read);
    }

    private void electedByMajority(Evidence evidence) {
        Elected elected = elected(MAJORITY, NEEDED);
        if (elected == null) {
            cluster.probe().forEach(report -> evidence.expect(false, vote(report)));
            return;
        }
        NodeReport winner = elected.leader();
        for (NodeReport report : elected.reports()) {
            boolean inMinority = MINORITY.contains(report.id());
            evidence.expect(elected.hasVote(report) != inMinority, vote(report));
        }
        evidence.expect(
                elected.votes() >= NEEDED,
                winner.id() + " has " + elected.votes() + " of 5 votes in term " + winner.term()
                        + "; " + NEEDED + " are needed");
    }

    private static String vote(NodeReport report) {
        String vote =
                report.votedFor().isEmpty() ? "did not vote" : "voted for " + report.votedFor();
        return report.id() + ": " + vote + " in term " + report.term();
    }

    private void majorityGoesOn(Evidence evidence) {
        NodeReport leading = find(() -> leader(MAJORITY));
        String id = leading == null ? "" : leading.id();
        writeAt(evidence, id, "split/new", "2");
        expectStatus(evidence, id, r -> r.commitIndex() > lastCommonIndex);
    }

    private void oneLeaderAgain(Evidence evidence) {
        cluster.heal();
        NodeReport leader = expectOneLeader(evidence, cluster.nodes());
        evidence.expect(
                leader != null && !leader.id().equals(OLD) && leader.term() > oldTerm,
                leader == null
                        ? "the nodes do not agree on a leader"
                        : "all nodes agree on leader " + leader.id() + " in term " + leader.term());
    }

    private void onlyTheUncommittedIsCut(Evidence evidence) {
        compareLogs(evidence, cluster.nodes());
        long index = uncommitted == null ? 0 : uncommitted.index();
        evidence.expect(index > lastCommonIndex, "n1 and n2 had " + uncommitted);
        for (String node : MINORITY) {
            LogLine now = cluster.entry(node, index);
            evidence.expect(
                    now != null && now.term() > oldTerm,
                    node + " now has " + (now == null ? "no entry " + index : now));
        }
    }
}
