package io.raftctl.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.timeline.LeaderChange.Cause;
import io.raftctl.cluster.timeline.LeaderChange.Refusal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the cause and the explanatory sentence that {@link ElectionHistory} gives for each kind of
 * leader change. The input is the nodes' event journals, which may be incomplete.
 */
class ElectionHistoryTest {
    private static LeaderChange last(List<NodeEvent> events) {
        List<LeaderChange> changes = ElectionHistory.of(events);
        return changes.getLast();
    }

    /**
     * Builds journals in which n1 falls silent and n2 wins term 2. Node n3 does not vote for n2,
     * because n3 has the newer log.
     */
    private static JournalFixture killed() {
        return new JournalFixture()
                .firstTerm()
                .pause(5000)
                .silence("n2", 1, "n1", 1400)
                .campaigns("n2", 2, false)
                .cast("n3", "n2", 2, "log_behind", "n1", 1380, false)
                .vote("n4", "n2", 2, null)
                .wins("n2", 2, 213, "n2", "n4")
                .follows("n2", "n2", 2)
                .follows("n3", "n2", 2);
    }

    @Test
    void explainsSilentLeader() {
        LeaderChange change = last(killed().all());
        assertThat(change.sentence())
                .isEqualTo(
                        "n2 won term 2 in 213 ms with the votes of n2 and n4, after n1 was silent"
                                + " for 1.4 s; n3 refused: its log was newer");
        assertThat(change.cause()).isEqualTo(Cause.LEADER_SILENT);
        assertThat(change.votes()).containsExactly("n2", "n4");
        assertThat(change.refusals()).containsExactly(new Refusal("n3", "log_behind"));
        assertThat(change.electionMs()).isEqualTo(213);
        assertThat(change.term()).isEqualTo(2);
        assertThat(change.leader()).isEqualTo("n2");
    }

    /**
     * The journal omits repeated election timeouts, so the recorded timeout may understate how long
     * the leader was silent. The vote request is recorded later and has the full duration.
     */
    @Test
    void takesSilenceDurationFromVoteRequest() {
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .silence("n2", 1, "n1", 1400)
                .event(
                        "n2",
                        "vote_requested",
                        2,
                        "candidate",
                        "n2",
                        "leader",
                        "n1",
                        "silentMs",
                        9000,
                        "transfer",
                        false)
                .wins("n2", 2, 3, "n2", "n3");
        assertThat(last(journals.all()).sentence()).endsWith(", after n1 was silent for 9 s");
    }

    @Test
    void explainsFirstElection() {
        LeaderChange change = last(new JournalFixture().firstTerm().all());
        assertThat(change.sentence())
                .isEqualTo(
                        "n1 won term 1 in 5 ms with the votes of n1 and n2, in the first election"
                                + " of the cluster");
        assertThat(change.cause()).isEqualTo(Cause.FIRST_ELECTION);
    }

    @Test
    void mentionsLaterRestartOfKilledLeader() {
        JournalFixture journals =
                killed().pause(9000).event("n1", "started", 1).follows("n1", "n2", 2);
        assertThat(last(journals.all()).sentence())
                .contains("after n1 was silent for 1.4 s (it was started again later)");
    }

    @Test
    void explainsLeaderRestart() {
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .event("n1", "started", 1)
                .silence("n2", 1, "n1", 1100)
                .campaigns("n2", 2, false)
                .wins("n2", 2, 9, "n2", "n3");
        LeaderChange change = last(journals.all());
        assertThat(change.cause()).isEqualTo(Cause.RESTART);
        assertThat(change.sentence()).contains("after n1 was restarted and was silent for 1.1 s");
    }

    /** n1 was down during the election, and only n1's journal is available. */
    @Test
    void restartIsNotTheCauseIfItMayHaveFollowedTheElection() {
        JournalFixture journals = killed().event("n1", "started", 1).follows("n1", "n2", 2);
        LeaderChange change = last(journals.of("n1"));
        assertThat(change.cause()).isEqualTo(Cause.UNKNOWN);
        assertThat(change.sentence())
                .isEqualTo("n2 won term 2 (votes unknown), for an unknown reason");
    }

    /** Records that n1 learns from the Raft log about an election that n1 missed. */
    private static JournalFixture learned(
            JournalFixture until, boolean transfer, @Nullable Object... heard) {
        List<@Nullable Object> more = new ArrayList<>(Arrays.asList(heard));
        more.addAll(Arrays.asList(
                "transfer", transfer, "refusals", List.of("n3 log_behind", "n5 disk_stalled")));
        return until.learns("n1", "n2", 2, 700_000, more.toArray());
    }

    @Test
    void explainsMissedElectionFromLogAlone() {
        JournalFixture journals = killed().pause(700_000).event("n1", "started", 1);
        learned(journals, false, "heard", "n1", "silentMs", 1400);
        LeaderChange change = last(journals.follows("n1", "n2", 2).of("n1"));
        assertThat(change.cause()).isEqualTo(Cause.LEADER_SILENT);
        assertThat(change.sentence())
                .isEqualTo(
                        "n2 won term 2 in 213 ms with the votes of n2 and n4, after n1 was silent"
                                + " for 1.4 s (it was started again later); n3 refused: its log was"
                                + " newer;"
                                + " n5 refused: its disk was stalled");
        assertThat(change.votes()).containsExactly("n2", "n4");
        assertThat(change.refusals())
                .containsExactly(
                        new Refusal("n3", "log_behind"), new Refusal("n5", "disk_stalled"));
        assertThat(change.electionMs()).isEqualTo(213);
        assertThat(change.timeMs()).isLessThan(journals.of("n1").get(0).timeMs() + 700_000);
    }

    @Test
    void explainsTransferAndRestartFromLogAlone() {
        JournalFixture transfer = new JournalFixture().firstTerm();
        learned(transfer, true, "heard", "n1", "silentMs", 3);
        assertThat(last(transfer.of("n1")).cause()).isEqualTo(Cause.TRANSFER);
        JournalFixture restarted = new JournalFixture().firstTerm();
        learned(restarted, false, "heard", null, "silentMs", 1900);
        LeaderChange change = last(restarted.of("n1"));
        assertThat(change.cause()).isEqualTo(Cause.RESTART);
        assertThat(change.sentence()).contains(", after n2 heard from no leader for 1.9 s");
    }

    @Test
    void explainsExitedLeader() {
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .event(
                        "n2",
                        "vote_requested",
                        2,
                        "leader",
                        "n1",
                        "silentMs",
                        40,
                        "gone",
                        true,
                        "transfer",
                        false)
                .event(
                        "n3",
                        "vote",
                        2,
                        "candidate",
                        "n2",
                        "voter",
                        "n3",
                        "granted",
                        true,
                        "leader",
                        "n1",
                        "silentMs",
                        44,
                        "gone",
                        true)
                .wins("n2", 2, 9, "n2", "n3")
                .follows("n3", "n2", 2);
        assertThat(last(journals.all()).cause()).isEqualTo(Cause.LEADER_GONE);
        assertThat(last(journals.all()).sentence())
                .endsWith(", after n1 went down and refused connections");
        assertThat(last(journals.of("n3")).cause()).isEqualTo(Cause.LEADER_GONE);
        assertThat(last(journals.of("n3")).sentence()).endsWith(", after n3 saw that n1 was down");
    }

    @Test
    void prefersWinnersJournalToLog() {
        JournalFixture journals =
                killed().learns("n1", "n2", 2, 0, "refusals", List.of("n3 already_voted"));
        assertThat(last(journals.all())).isEqualTo(last(killed().all()));
    }

    @Test
    void quorumLossIsUncertainFromFormerLeadersJournalAlone() {
        JournalFixture journals = killed().event(
                        "n1", "quorum_lost", 1, "silent", List.of("n2", "n3"))
                .event("n1", "stepped_down", 1, "reason", "quorum_lost", "to", null)
                .follows("n1", "n2", 2);
        LeaderChange change = last(journals.of("n1"));
        assertThat(change.cause()).isEqualTo(Cause.UNKNOWN);
        assertThat(change.sentence()).endsWith(", for an unknown reason");
    }

    @Test
    void startBeforeLeadershipIsNotARestart() {
        JournalFixture journals =
                new JournalFixture().event("n1", "started", 0).firstTerm().follows("n1", "n2", 2);
        assertThat(last(journals.of("n1")).cause()).isEqualTo(Cause.UNKNOWN);
    }

    @Test
    void explainsRestartOfAllNodes() {
        JournalFixture journals = new JournalFixture().firstTerm();
        for (String node : List.of("n2", "n3")) {
            journals.event(node, "started", 1);
        }
        journals.silence("n2", 1, null, 1300)
                .campaigns("n2", 2, false)
                .wins("n2", 2, 9, "n2", "n3");
        LeaderChange change = last(journals.all());
        assertThat(change.cause()).isEqualTo(Cause.RESTART);
        assertThat(change.sentence())
                .contains(", after n2 heard from no leader for 1.3 s since its start");
    }

    private static JournalFixture transferred(String... before) {
        JournalFixture journals = new JournalFixture().firstTerm();
        for (String type : before) {
            journals.event("n1", type, 1);
        }
        return transferred(journals, false);
    }

    private static JournalFixture transferred(JournalFixture journals, boolean full) {
        return journals.event("n1", "transfer_started", 1, "target", "n3", "diskFull", full)
                .campaigns("n3", 2, true)
                .event("n1", "stepped_down", 1, "reason", "handed_over", "to", "n3")
                .cast("n1", "n3", 2, null, "n1", 0, true)
                .wins("n3", 2, 7, "n1", "n3")
                .follows("n1", "n3", 2)
                .follows("n2", "n3", 2);
    }

    @Test
    void explainsTransfer() {
        LeaderChange change = last(transferred().all());
        assertThat(change.cause()).isEqualTo(Cause.TRANSFER);
        assertThat(change.sentence())
                .isEqualTo(
                        "n3 won term 2 in 7 ms with the votes of n1 and n3, after n1 handed over");
    }

    @Test
    void explainsTransferCausedByFullDisk() {
        JournalFixture journals = transferred(new JournalFixture().firstTerm(), true);
        assertThat(last(journals.all()).sentence()).endsWith("after n1 handed over (disk full)");
    }

    @Test
    void explainsTransferCausedByShutdown() {
        LeaderChange change = last(transferred("stopping").all());
        assertThat(change.cause()).isEqualTo(Cause.LEADER_STOPPED);
        assertThat(change.sentence()).contains("after n1 handed over before it stopped");
    }

    @Test
    void recognizesTransferFromOldOrNewLeaderAlone() {
        assertThat(last(transferred().of("n1")).cause()).isEqualTo(Cause.TRANSFER);
        assertThat(last(transferred().of("n3")).cause()).isEqualTo(Cause.TRANSFER);
        assertThat(last(transferred().of("n2")).cause()).isEqualTo(Cause.UNKNOWN);
        assertThat(last(transferred().of("n2")).sentence())
                .isEqualTo("n3 won term 2 (votes unknown), for an unknown reason");
    }

    @Test
    void ignoresFailedTransfer() {
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .event("n1", "transfer_started", 1, "target", "n2")
                .event("n1", "transfer_failed", 1, "target", "n2")
                .silence("n2", 1, "n1", 1500)
                .campaigns("n2", 2, false)
                .wins("n2", 2, 3, "n2", "n3");
        assertThat(last(journals.all()).cause()).isEqualTo(Cause.LEADER_SILENT);
    }

    @Test
    void explainsLeaderRemoval() {
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .event("n1", "stepped_down", 1, "reason", "removed", "to", "n2")
                .campaigns("n2", 2, true)
                .wins("n2", 2, 3, "n2", "n3");
        LeaderChange change = last(journals.all());
        assertThat(change.cause()).isEqualTo(Cause.LEADER_REMOVED);
        assertThat(change.sentence()).contains("after n1 left the voters and handed over");
    }

    /**
     * Builds journals in which n1 loses its quorum. If {@code resumed} is set, n1 was paused and
     * steps down only after the election.
     */
    private static JournalFixture withoutQuorum(boolean resumed) {
        JournalFixture journals = new JournalFixture().firstTerm().pause(3000);
        if (!resumed) {
            lose(journals);
        }
        journals.silence("n2", 1, "n1", 1900)
                .campaigns("n2", 2, false)
                .cast("n3", "n2", 2, null, "n1", 1800, false)
                .wins("n2", 2, 30, "n2", "n3");
        if (resumed) {
            lose(journals.pause(2000)).follows("n1", "n2", 2);
        }
        return journals;
    }

    private static JournalFixture lose(JournalFixture journals) {
        return journals.event("n1", "quorum_lost", 1, "silent", List.of("n2", "n3"))
                .event("n1", "stepped_down", 1, "reason", "quorum_lost", "to", null);
    }

    @Test
    void explainsQuorumLoss() {
        LeaderChange change = last(withoutQuorum(false).all());
        assertThat(change.cause()).isEqualTo(Cause.QUORUM_LOST);
        assertThat(change.sentence()).contains("after n1 was cut off");
    }

    @Test
    void pausedLeaderCountsAsSilent() {
        JournalFixture journals = withoutQuorum(true);
        assertThat(last(journals.all()).cause()).isEqualTo(Cause.LEADER_SILENT);
        assertThat(last(journals.of("n1")).cause()).isEqualTo(Cause.UNKNOWN);
        LeaderChange byVoter = last(journals.of("n3", "n1"));
        assertThat(byVoter.cause()).isEqualTo(Cause.LEADER_SILENT);
        assertThat(byVoter.sentence())
                .isEqualTo("n2 won term 2 with the votes of at least n2 and n3,"
                        + " after n3 heard nothing from n1 for 1.8 s");
        assertThat(byVoter.electionMs()).isNull();
    }

    /**
     * The paused leader resumes long after the election, and only then answers the queued vote
     * request.
     */
    @Test
    void lateVoteOfPausedLeaderDoesNotHideSilence() {
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .campaigns("n2", 2, false)
                .cast("n3", "n2", 2, null, "n1", 1800, false)
                .wins("n2", 2, 9, "n2", "n3")
                .pause(2000);
        lose(journals).cast("n1", "n2", 2, null, null, 0, false).follows("n1", "n2", 2);
        LeaderChange change = last(journals.of("n1", "n3"));
        assertThat(change.cause()).isEqualTo(Cause.LEADER_SILENT);
        assertThat(change.sentence()).contains("after n3 heard nothing from n1 for 1.8 s");
        assertThat(last(journals.of("n1")).cause()).isEqualTo(Cause.QUORUM_LOST);
    }

    @Test
    void mentionsTermWithSplitVote() {
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .silence("n2", 1, "n1", 1200)
                .campaigns("n2", 2, false)
                .silence("n3", 1, "n1", 1210)
                .campaigns("n3", 2, false)
                .vote("n3", "n2", 2, "already_voted")
                .vote("n2", "n3", 2, "already_voted")
                .silence("n3", 2, "n1", 2500)
                .campaigns("n3", 3, false)
                .vote("n2", "n3", 3, null)
                .wins("n3", 3, 12, "n2", "n3")
                .follows("n1", "n3", 3);
        assertThat(ElectionHistory.of(journals.all())).hasSize(2);
        assertThat(last(journals.all()).sentence())
                .isEqualTo("n3 won term 3 in 12 ms with the votes of n2 and n3, after n1 was silent"
                        + " for 2.5 s; nobody won term 2, in which n2 and n3" + " asked for votes");
        assertThat(last(journals.of("n3")).sentence())
                .endsWith("; nobody is known to have won term 2, in which n2 and n3"
                        + " asked for votes");
        assertThat(last(journals.of("n1", "n3")).sentence())
                .endsWith("; nobody is known to have won term 2, in which n2 and n3"
                        + " asked for votes");
    }

    @Test
    void mentionsTermsWithoutEvents() {
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .campaigns("n2", 3, false)
                .wins("n2", 3, 4, "n2", "n3");
        assertThat(last(journals.all()).sentence())
                .endsWith("; nobody is known to have won term 2");
        JournalFixture many = new JournalFixture()
                .firstTerm()
                .campaigns("n2", 9, false)
                .wins("n2", 9, 4, "n2", "n3");
        assertThat(last(many.all()).sentence()).endsWith("; terms 2 to 8 had no known leader");
    }

    @Test
    void firstElectionMayTakeSeveralTerms() {
        JournalFixture journals = new JournalFixture()
                .bootstrap()
                .campaigns("n1", 1, false)
                .campaigns("n2", 1, false)
                .campaigns("n2", 2, false)
                .wins("n2", 2, 4, "n2", "n3")
                .follows("n1", "n2", 2)
                .follows("n3", "n2", 2);
        LeaderChange change = last(journals.all());
        assertThat(change.cause()).isEqualTo(Cause.FIRST_ELECTION);
        assertThat(change.sentence())
                .endsWith("; nobody won term 1, in which n1 and n2 asked for votes");
        assertThat(last(journals.of("n2")).cause()).isEqualTo(Cause.UNKNOWN);
    }

    @Test
    void listsRefusalsWithReasons() {
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .silence("n2", 1, "n1", 1200)
                .event(
                        "n5",
                        "prevote",
                        2,
                        "candidate",
                        "n2",
                        "voter",
                        "n5",
                        "granted",
                        false,
                        "reason",
                        "leader_alive",
                        "leader",
                        "n1")
                .event(
                        "n6",
                        "prevote",
                        2,
                        "candidate",
                        "n2",
                        "voter",
                        "n6",
                        "granted",
                        false,
                        "reason",
                        "leader_alive",
                        "leader",
                        "n1")
                .campaigns("n2", 2, false)
                .campaigns("n4", 2, false)
                .vote("n3", "n4", 2, null)
                .vote("n3", "n2", 2, "already_voted")
                .vote("n4", "n2", 2, "already_voted")
                .vote("n6", "n2", 2, null)
                .vote("n7", "n2", 2, "rebuilding")
                .wins("n2", 2, 4, "n2", "n6");
        assertThat(last(journals.all()).sentence())
                .contains("; n5 refused: it still heard from n1")
                .contains("; n3 refused: it had voted for n4")
                .contains("; n4 refused: it had voted for itself")
                .contains("; n7 refused: it was rebuilding its log")
                .doesNotContain("n6 refused");
    }

    /** A restarted node asks for pre-votes of the next term, which it may win much later. */
    @Test
    void ignoresARefusalFromBeforeTheWinnerLastHeardFromTheLeader() {
        Object[] refusal = {
            "candidate", "n2", "voter", "n1", "granted", false, "reason", "leader_alive"
        };
        JournalFixture journals = new JournalFixture()
                .firstTerm()
                .event("n1", "prevote", 2, refusal)
                .pause(53_000)
                .silence("n2", 1, "n1", 1200)
                .campaigns("n2", 2, false)
                .vote("n3", "n2", 2, null)
                .wins("n2", 2, 4, "n2", "n3");
        assertThat(last(journals.all()).refusals()).isEmpty();
    }

    @Test
    void explainsSingleNodeElection() {
        JournalFixture journals =
                new JournalFixture().campaigns("n1", 1, false).wins("n1", 1, 0, "n1");
        assertThat(last(journals.all()).sentence())
                .isEqualTo("n1 won term 1 in 0 ms with its own vote, in the first election of the"
                        + " cluster");
    }

    @Test
    void ignoresDuplicatesAndInputOrder() {
        List<NodeEvent> events = new ArrayList<>(killed().all());
        List<LeaderChange> expected = ElectionHistory.of(events);
        assertThat(expected).extracting(LeaderChange::term).containsExactly(1L, 2L);
        events.addAll(List.copyOf(events));
        for (int seed = 0; seed < 20; seed++) {
            Collections.shuffle(events, new Random(seed));
            assertThat(ElectionHistory.of(events)).isEqualTo(expected);
        }
    }

    /**
     * Drops random events. Building the history must still succeed, and must never name a wrong
     * leader.
     */
    @Test
    void toleratesMissingEvents() {
        List<NodeEvent> events = new ArrayList<>(killed().all());
        events.addAll(withoutQuorum(true).all());
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<NodeEvent> some =
                    events.stream().filter(e -> random.nextInt(3) > 0).toList();
            assertThat(ElectionHistory.of(some)).allSatisfy(change -> {
                assertThat(change.leader()).isEqualTo(change.term() == 1 ? "n1" : "n2");
                assertThat(change.sentence()).doesNotContain("null");
            });
        }
    }

    @Test
    void historyIsEmptyWithoutLeader() {
        assertThat(ElectionHistory.of(List.of())).isEmpty();
        assertThat(ElectionHistory.of(
                        new JournalFixture().campaigns("n1", 1, false).all()))
                .isEmpty();
    }
}
