package io.raftctl.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how outages (times without commits) are found in the nodes' recorded events, and how they
 * are described.
 */
class OutageTest {
    private final JournalFixture journals = new JournalFixture().firstTerm().pause(600_000);

    private static List<String> stories(List<NodeEvent> events) {
        return ElectionHistory.read(events).outages().stream()
                .map(outage -> String.join(" | ", outage.story().values()))
                .toList();
    }

    private static Stream<String> lengths(List<NodeEvent> events) {
        return stories(events).stream().map(story -> story.substring(0, story.indexOf(" |")));
    }

    private JournalFixture leaderExits() {
        return journals.event(
                "n3", "election_timeout", 1, "leader", "n1", "silentMs", 50, "gone", true);
    }

    private JournalFixture stepsDown() {
        return journals.event("n1", "quorum_lost", 1, "silent", List.of("n2", "n3"))
                .event("n1", "stepped_down", 1, "reason", "quorum_lost");
    }

    private JournalFixture reports(
            boolean commits, @Nullable Integer blockedMs, String fault, String... nodes) {
        return journals.event(
                "n1",
                "quorum_changed",
                1,
                "commits",
                commits,
                "blockedMs",
                blockedMs,
                fault,
                List.of(nodes),
                "electionTimeoutMs",
                1000);
    }

    private void elect(String winner, String voter) {
        journals.campaigns(winner, 2, false)
                .vote(voter, winner, 2, null)
                .wins(winner, 2, 3, winner, voter);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 90_000, -90_000})
    void restartEndsALostQuorumWhateverTheClocksShow(long skewMs) {
        journals.skew("n3", skewMs);
        leaderExits().pause(30_000).event("n1", "started", 1);
        elect("n1", "n3");

        assertThat(stories(journals.all()))
                .containsExactly("30 s | n1 was down | n1 was started; n1 was elected");
        assertThat(ElectionHistory.read(journals.all()).changes())
                .extracting(LeaderChange::why)
                .containsExactly("first election", "n1 failed: no quorum", "n1 came back");
        assertThat(ElectionHistory.of(journals.all()).get(1).cause())
                .isEqualTo(LeaderChange.Cause.QUORUM_LOST);
    }

    /** The nodes that held the election have been replaced, and their journals are gone. */
    @Test
    void lateNewsOfAnElectionIsNoOutage() {
        journals.event("n1", "stopping", 1)
                .pause(40_000)
                .event("n5", "leader_changed", 2, "leader", "n2");

        assertThat(stories(journals.all())).isEmpty();
        assertThat(ElectionHistory.of(journals.all()).getLast().leaderlessMs()).isNull();
    }

    @Test
    void voterThatWasAlreadyDownProlongsTheOutage() {
        reports(true, null, "silent", "n2").pause(9000);
        stepsDown().pause(19_000).event("n3", "started", 1);
        elect("n1", "n3");
        journals.pause(9000).event("n2", "started", 1);

        assertThat(stories(journals.all()))
                .containsExactly(
                        "20 s | n3 was down | n2 was down | n3 was started; n1 was elected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"silent", "behind", ""})
    void votersThatAreStillStoppedAreNotCalledSilent(String reported) {
        journals.event("n2", "stopping", 1).event("n3", "stopping", 1).pause(2000);
        if (!reported.isEmpty()) {
            reports(false, 2000, reported, "n2", "n3");
        }
        stepsDown().pause(8000).silence("n1", 1, null, 8000);
        assertThat(stories(journals.all()))
                .containsExactly("unknown | n2 was stopped; n3 was stopped | no end is recorded");
        assertThat(ElectionHistory.read(journals.all()).changes().getLast().why())
                .isEqualTo("n2 and n3 were stopped: no quorum");
    }

    @Test
    void stoppedVoterProlongsAStall() {
        journals.event("n2", "stopping", 1).pause(60_000);
        reports(true, null, "silent", "n2");
        journals.event(
                        "n1",
                        "quorum_changed",
                        1,
                        "silent",
                        List.of("n2"),
                        "diskFull",
                        List.of("n3"))
                .pause(9000);
        reports(true, 9000, "silent", "n2");
        assertThat(stories(journals.all()))
                .containsExactly(
                        "9 s | n3's disk was full | n2 was stopped | n3's disk had space again");
    }

    @Test
    void leaderThatWasElectedDuringItsStopHasNotCrashed() {
        journals.event("n2", "stopping", 1);
        elect("n2", "n3");
        journals.event("n3", "election_timeout", 2, "leader", "n2", "silentMs", 0, "gone", true);
        assertThat(stories(journals.all()))
                .singleElement()
                .asString()
                .contains("| n2 was stopped |");
        journals.campaigns("n3", 3, false).vote("n1", "n3", 3, null).wins("n3", 3, 3, "n1", "n3");
        assertThat(ElectionHistory.of(journals.all()).getLast().why()).isEqualTo("n2 was stopped");
    }

    @Test
    void stoppedLeaderHasNotFailed() {
        journals.event("n2", "stopping", 1).pause(5000).event("n1", "stopping", 1);
        journals.pause(9000).silence("n3", 1, "n1", 9000);
        assertThat(ElectionHistory.read(journals.all()).changes().getLast().why())
                .isEqualTo("n1 and n2 were stopped: no quorum");
    }

    @Test
    void votersThatRanAreNotBlamedForTheirSilence() {
        stepsDown().silence("n2", 1, "n1", 1000).silence("n3", 1, "n1", 1000).pause(19_000);
        elect("n1", "n3");

        assertThat(stories(journals.all()))
                .containsExactly(
                        "19 s | n1 was cut off from n2 and n3 | n1 reached n3; n1 was elected");
        assertThat(ElectionHistory.read(journals.all()).changes())
                .extracting(LeaderChange::why)
                .endsWith("n1 reached n3");
        assertThat(stories(journals.of("n1")))
                .containsExactly("19 s | n2 did not answer; n3 did not answer"
                        + " | n3 answered again; n1 was elected");
    }

    @Test
    void healedLinksAreNotReportedAsNodesThatCameBack() {
        List<String> all = List.of("n1", "n2", "n3", "n4", "n5");
        all.forEach(node -> journals.event(node, "config_changed", 1, "voters", all));
        journals.follows("n4", "n1", 1)
                .follows("n5", "n1", 1)
                .pause(60_000)
                .event("n1", "quorum_lost", 1, "silent", all.subList(1, 5))
                .event("n1", "stepped_down", 1, "reason", "quorum_lost");
        all.subList(1, 5).forEach(node -> journals.silence(node, 1, "n1", 1000));
        for (int round = 0; round < 2; round++) {
            journals.pause(5000).event("n2", "prevote_requested", 1);
        }
        all.forEach(node -> journals.silence(node, 1, "n1", 11_000));
        journals.pause(19_000)
                .campaigns("n2", 2, false)
                .vote("n1", "n2", 2, null)
                .vote("n5", "n2", 2, null)
                .wins("n2", 2, 3, "n1", "n2", "n5");

        assertThat(ElectionHistory.read(journals.all()).changes())
                .extracting(LeaderChange::why)
                .endsWith("n1 reached n2, n2 reached n5");
    }

    @Test
    void slowClockOfAnIsolatedLeaderMakesNoOutage() {
        journals.skew("n1", -90_000);
        stepsDown().silence("n2", 1, "n1", 1000);
        elect("n2", "n3");

        assertThat(stories(journals.all())).isEmpty();
    }

    @Test
    void isolatedFollowerMakesNoOutage() {
        journals.silence("n3", 1, "n1", 60_000);

        assertThat(stories(journals.all())).isEmpty();
    }

    @Test
    void leaderThatStaysReportsHungDisks() {
        reports(true, null, "diskStalled", "n2");
        reports(false, 2000, "diskStalled", "n2", "n3").pause(40_000);
        String faults = " | n3's disk was stalled | n2's disk was stalled | ";
        assertThat(stories(journals.all()))
                .containsExactly("unknown" + faults + "no end is recorded");

        reports(true, 42_000, "diskStalled", "n3");
        assertThat(stories(journals.all()))
                .containsExactly("42 s" + faults + "n2's disk answered again");
    }

    @Test
    void commitsOfASlowDiskAreBreaksInOneOutage() {
        for (int commit = 0; commit < 3; commit++) {
            journals.pause(2000);
            reports(false, 2000, "diskStalled", "n2", "n3").pause(3000);
            reports(true, 5000, "diskStalled", "n2", "n3");
        }

        assertThat(lengths(journals.all())).containsExactly("15 s, with 2 breaks of up to 1 s");
    }

    @Test
    void alarmMayEndJustAfterCommitsResume() {
        reports(false, 0, "diskStalled", "n2", "n3").pause(40_000);
        reports(true, 40_000, "diskStalled", "n2", "n3");
        reports(true, null, "diskStalled", "n3");

        assertThat(stories(journals.all()))
                .singleElement()
                .asString()
                .endsWith("| n2's disk answered again");
    }

    @Test
    void pauseOfALeaderThatNobodyReplacedIsAnOutage() {
        journals.event("n1", "paused", 1, "pausedMs", 12_000);

        assertThat(stories(journals.all())).containsExactly("12 s | n1 was paused | n1 ran again");
    }

    @Test
    void pausedLeaderDoesNotBlameItsVotersWhenItWakes() {
        stepsDown().event("n1", "paused", 1, "pausedMs", 12_000);
        elect("n1", "n3");

        assertThat(stories(journals.all()))
                .containsExactly("12 s | n1 was paused | n1 ran again; n1 was elected");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 90_000, -90_000})
    void stallThatALeaderNoticesAsItWakesDoesNotHideItsPause(long skewMs) {
        journals.skew("n3", skewMs).event("n1", "paused", 1, "pausedMs", 12_000);
        reports(false, 0, "diskFull", "n1");
        stepsDown();
        elect("n3", "n1");

        assertThat(stories(journals.all()))
                .containsExactly("12 s | n1 was paused | n1 ran again; n3 was elected");
    }

    @Test
    void stallBeforeAPauseBeginsTheOutage() {
        reports(false, 0, "diskFull", "n1").pause(20_000);
        stepsDown().event("n1", "paused", 1, "pausedMs", 12_000);
        elect("n3", "n1");

        assertThat(stories(journals.all()))
                .containsExactly(
                        "20 s | n1's disk was full | n1 was paused | n1 ran again; n3 was elected");
    }

    @Test
    void messagesThatWaitedForPausedVotersDoNotHideTheOutage() {
        stepsDown()
                .pause(11_000)
                .event("n2", "paused", 1, "pausedMs", 12_000)
                .event("n3", "paused", 1, "pausedMs", 12_000)
                .pause(1000);
        journals.silence("n2", 1, "n1", 1000).silence("n3", 1, "n1", 1000);
        elect("n2", "n3");

        assertThat(stories(journals.all()))
                .singleElement()
                .asString()
                .startsWith("12 s | n2 was paused; n3 was paused");
    }

    @Test
    void wipedLeaderThatRejoinsDoesNotHideItsOutage() {
        journals.silence("n3", 1, "n1", 1000).pause(12_000).event("n2", "started", 1);
        elect("n3", "n2");
        List<NodeEvent> events = new ArrayList<>(journals.of("n2", "n3"));
        events.addAll(new JournalFixture()
                .pause(613_000)
                .learns("n1", "n1", 1, 613_000)
                .all());

        assertThat(stories(events))
                .containsExactly("unknown | n1 did not answer | n2 was down"
                        + " | n2 was started; n3 was elected");
    }

    @Test
    void leaderWithoutJournalIsNotBlamedIfItCampaigned() {
        journals.silence("n3", 1, "n1", 1000)
                .event("n3", "prevote", 2, "candidate", "n1", "voter", "n3")
                .pause(12_000);
        elect("n3", "n1");

        assertThat(stories(journals.of("n3")))
                .containsExactly("unknown | unknown | n3 was elected");
    }

    @Test
    void faultThatSpoilsATransferBeginsTheOutage() {
        journals.event("n1", "storage_fault", 1, "kind", "stalled")
                .event("n1", "stepped_down", 1, "reason", "handed_over")
                .pause(12_000);
        elect("n3", "n2");

        assertThat(stories(journals.all()))
                .containsExactly("12 s | n1's disk was stalled | n3 was elected");
    }

    @Test
    void lengthIsUnknownIfAllCrashedTogether() {
        journals.event("n1", "started", 1).event("n2", "started", 1);
        elect("n1", "n2");

        assertThat(stories(journals.all()))
                .singleElement()
                .asString()
                .startsWith("unknown | n1 was down | n2 was down |");
    }

    @Test
    void silentCrashHasALengthOnlyIfAVoterMeasuredIt() {
        journals.silence("n3", 1, "n1", 1000).pause(11_000).event("n1", "started", 1);
        elect("n3", "n1");
        assertThat(lengths(journals.all())).containsExactly("unknown");
        journals.measures("n3", "n3", 2, 12_000);
        assertThat(lengths(journals.all())).containsExactly("12 s");
    }

    @ParameterizedTest
    @ValueSource(longs = {90_000, -90_000})
    void shortestMeasurementCountsWhateverTheClocksDo(long byMs) {
        journals.silence("n3", 1, "n1", 1000)
                .pause(5000)
                .skew("n3", byMs)
                .event("n3", "clock_jumped", 1, "byMs", byMs)
                .pause(6000);
        elect("n2", "n3");
        journals.measures("n2", "n2", 2, 300_000).measures("n3", "n2", 2, 12_000);
        assertThat(lengths(journals.of("n2", "n3"))).containsExactly("12 s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void measurementOfAVoterThatWasCutOffEarlierDoesNotCount(String witness) {
        reports(true, null, "silent", "n3").silence("n3", 1, "n1", 1000).pause(300_000);
        journals.silence("n2", 1, "n1", 1000)
                .pause(11_000)
                .event("n1", "started", 1)
                .event("n2", "started", 1);
        elect("n2", "n3");
        journals.measures("n3", "n2", 2, 312_000);
        assertThat(lengths(journals.of(witness, "n3"))).containsExactly("unknown");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void voterThatFollowedUntilItStoppedRefutesALongerMeasurement(boolean followed) {
        journals.silence("n3", 1, "n1", 1000);
        if (!followed) {
            journals.event("n2", "started", 1);
        }
        journals.pause(30_000).event("n2", "stopping", 1).pause(9000).event("n2", "started", 1);
        elect("n2", "n3");
        journals.measures("n3", "n2", 2, 40_000);
        assertThat(lengths(journals.of("n2", "n3"))).containsExactly(followed ? "unknown" : "40 s");
    }

    @Test
    void lateEntriesAtALearnerDoNotShortenTheOutage() {
        journals.follows("n4", "n1", 1).silence("n3", 1, "n1", 1000).pause(11_000);
        elect("n3", "n2");
        journals.measures("n3", "n3", 2, 12_000).measures("n4", "n3", 2, 5000);
        assertThat(lengths(journals.of("n2", "n3", "n4"))).containsExactly("12 s");
    }

    @Test
    void lengthIsUnknownWithoutTheJournalOfALeaderThatWonAgain() {
        journals.silence("n3", 1, "n1", 1000).pause(300_000).event("n2", "started", 1);
        stepsDown().pause(12_000);
        elect("n1", "n3");
        journals.measures("n1", "n1", 2, 12_000)
                .measures("n3", "n1", 2, 313_000)
                .learns("n3", "n1", 2, 0, "votes", List.of("n1", "n3"));
        assertThat(lengths(journals.all())).containsExactly("12 s");
        assertThat(lengths(journals.of("n2", "n3"))).containsExactly("unknown");
    }

    @Test
    void removalOfTheLeaderDatesAnOutageThatNobodyMeasured() {
        journals.event("n2", "config_changed", 1, "index", 9, "voters", List.of("n2"))
                .pause(20_000)
                .event("n2", "started", 1)
                .campaigns("n2", 2, false)
                .wins("n2", 2, 0, "n2");
        assertThat(lengths(journals.of("n2"))).containsExactly("20 s");
    }

    @Test
    void refusalOfALateRivalDoesNotHideTheOutage() {
        journals.silence("n3", 1, "n1", 1000)
                .pause(11_000)
                .event("n2", "started", 1)
                .campaigns("n2", 2, false)
                .cast("n3", "n2", 2, null, "n1", 12_000, false)
                .wins("n2", 2, 3, "n2", "n3")
                .cast("n3", "n4", 2, "already_voted", "n2", 0, false);

        assertThat(stories(journals.of("n2", "n3")))
                .singleElement()
                .asString()
                .endsWith("| n2 was started; n2 was elected");
    }

    @Test
    void electionMissingFromAllJournalsIsNotReportedAsAnOutage() {
        journals.pause(10_000).follows("n4", "n3", 2).pause(10_000).event("n1", "started", 1);

        assertThat(stories(journals.of("n1", "n4"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {90_000, -90_000})
    void lengthIsUnknownIfTheOnlyClockJumped(long byMs) {
        stepsDown()
                .pause(10_000)
                .skew("n1", byMs)
                .event("n1", "clock_jumped", 1, "byMs", byMs)
                .pause(10_000);
        elect("n1", "n3");

        assertThat(stories(journals.of("n1")))
                .singleElement()
                .asString()
                .startsWith("unknown | unknown |");
        assertThat(ElectionHistory.of(journals.of("n1")).get(1).leaderlessMs()).isNull();
    }

    @Test
    void linkIsNotBlamedForWhatMayHaveBeenAShortPause() {
        stepsDown().pause(1500).event("n1", "prevote", 2, "candidate", "n1", "voter", "n2");
        journals.silence("n2", 1, "n1", 2500)
                .pause(8500)
                .event("n3", "paused", 1, "pausedMs", 11_000);
        elect("n1", "n3");

        assertThat(stories(journals.all()))
                .containsExactly("10 s | n3 was paused | n3 ran again; n1 was elected");
    }

    @Test
    void voterWithoutJournalIsNotBlamedIfItAskedForVotesAtOnce() {
        stepsDown().event("n1", "prevote", 2, "candidate", "n2", "voter", "n1");
        journals.pause(10_000).event("n3", "paused", 1, "pausedMs", 11_000);
        elect("n1", "n3");

        assertThat(stories(journals.of("n1", "n3")))
                .containsExactly("10 s | n3 was paused | n3 ran again; n1 was elected");
    }

    @Test
    void transferByARemovedLeaderDatesTheOutageAfterIt() {
        journals.event("n2", "config_changed", 1, "voters", List.of("n2", "n3", "n4"))
                .event("n2", "vote_requested", 2, "leader", "n1", "silentMs", 0, "transfer", true)
                .pause(20_000)
                .event("n3", "started", 1)
                .campaigns("n2", 3, false)
                .vote("n3", "n2", 3, null)
                .wins("n2", 3, 3, "n2", "n3");

        assertThat(stories(journals.of("n2", "n3")))
                .singleElement()
                .asString()
                .startsWith("20 s | n1 was removed from the voters | n3 was down");
    }

    @Test
    void journalThatEndsBeforeTheLeadersRemovalDoesNotMakeItACrash() {
        List<String> voters = List.of("n2", "n3", "n4");
        journals.event("n4", "config_changed", 1, "index", 7, "voters", voters, "joint", true)
                .event("n2", "config_changed", 1, "index", 8, "voters", voters)
                .event("n2", "vote_requested", 2, "leader", "n1", "silentMs", 0, "transfer", true)
                .pause(20_000)
                .event("n3", "started", 1)
                .campaigns("n2", 3, false)
                .vote("n3", "n2", 3, null)
                .wins("n2", 3, 3, "n2", "n3");

        assertThat(stories(journals.of("n2", "n3", "n4")))
                .singleElement()
                .asString()
                .startsWith("20 s | n1 was removed from the voters |");
    }

    @Test
    void oldMessageDoesNotHideThePauseOfALeaderWhoseClockIsAligned() {
        reports(true, null, "silent").silence("n3", 1, "n1", 4000);
        stepsDown().event("n1", "paused", 1, "pausedMs", 12_000);
        elect("n3", "n1");

        assertThat(stories(journals.all()))
                .singleElement()
                .asString()
                .startsWith("12 s | n1 was paused");
    }

    @Test
    void isolatedVoterDoesNotProveAnOutageBeforeAnUnrecordedElection() {
        journals.silence("n3", 1, "n1", 1000).pause(10_000).follows("n3", "n2", 2);
        assertThat(stories(journals.of("n3"))).isEmpty();
    }

    @Test
    void pauseDoesNotDateTheLossOfALeaderThatAnotherHeardAfterIt() {
        journals.event("n3", "paused", 1, "pausedMs", 20_000).pause(1000);
        journals.event("n2", "config_changed", 1, "index", 9, "voters", List.of("n2", "n3"));
        journals.silence("n2", 1, "n1", 0)
                .campaigns("n2", 2, true)
                .cast("n3", "n2", 2, null, "n1", 0, true)
                .wins("n2", 2, 3, "n2", "n3");
        assertThat(stories(journals.all())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void majorityThatHeardNoLeaderSinceItsStartProvesAnOutage(String winner) {
        journals.event("n2", "started", 1).event("n3", "started", 1).pause(11_000);
        journals.silence("n2", 1, null, 11_000)
                .silence("n3", 1, null, 11_000)
                .campaigns(winner, 2, false)
                .cast("n3", winner, 2, null, null, 11_000, false)
                .wins(winner, 2, 3, winner, "n3")
                .follows("n3", winner, 2);
        assertThat(stories(journals.of("n2", "n3")))
                .singleElement()
                .asString()
                .startsWith("unknown |");
    }

    @Test
    void leaderThatWonToFinishItsRemovalIsNotBlamedForLeaving() {
        journals.event("n2", "config_changed", 1, "index", 9, "voters", List.of("n2", "n3"));
        elect("n1", "n2");
        journals.follows("n2", "n1", 2).follows("n3", "n1", 2).pause(5000);
        journals.silence("n2", 2, "n1", 5000)
                .silence("n3", 2, "n1", 5000)
                .campaigns("n2", 3, false)
                .vote("n3", "n2", 3, null)
                .wins("n2", 3, 3, "n2", "n3");
        assertThat(stories(journals.of("n2", "n3")))
                .singleElement()
                .asString()
                .doesNotContain("n1");
    }

    @Test
    void leaderThatCampaignedAtOnceIsNotBlamedEvenIfTheVotersClockJumped() {
        journals.silence("n2", 1, "n1", 1000)
                .event(
                        "n2",
                        "prevote",
                        2,
                        "candidate",
                        "n1",
                        "voter",
                        "n2",
                        "granted",
                        true,
                        "leader",
                        "n1",
                        "silentMs",
                        1800)
                .pause(10_000)
                .skew("n2", 90_000)
                .event("n2", "clock_jumped", 1, "byMs", 90_000)
                .pause(10_000)
                .silence("n2", 1, "n1", 21_000);
        elect("n2", "n3");
        assertThat(stories(journals.of("n2")))
                .singleElement()
                .asString()
                .doesNotContain("n1 did not answer");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void changeOfVotersShowsThatTheLeaderOutlivedAPause(boolean hasLearner) {
        journals.event("n3", "paused", 1, "pausedMs", 6000).pause(400);
        if (hasLearner) {
            journals.event("n2", "config_changed", 1, "index", 9, "voters", List.of("n3"));
        } else {
            journals.event(
                    "n3", "config_changed", 1, "index", 8, "voters", List.of("n3"), "joint", true);
        }
        journals.event("n3", "config_changed", 1, "index", 9, "voters", List.of("n3"))
                .silence("n3", 1, "n1", 0)
                .campaigns("n3", 2, true)
                .wins("n3", 2, 1, "n3");
        assertThat(stories(journals.of("n2", "n3"))).isEmpty();
    }

    @Test
    void leaderThatIsHeardAgainHadNotExited() {
        leaderExits().follows("n3", "n1", 1);

        assertThat(stories(journals.all())).isEmpty();
    }

    @Test
    void skewedVoterDoesNotHideTheJournalOfALeaderThatFollowedInTime() {
        stepsDown().skew("n3", 90_000).pause(10_000);
        elect("n2", "n3");
        journals.follows("n1", "n2", 2);

        assertThat(stories(journals.all())).singleElement().asString().startsWith("10 s |");
    }

    @Test
    void pausedVotersNeitherHideAnOutageNorBlameALeaderWithoutJournal() {
        journals.event("n2", "paused", 1, "pausedMs", 11_000)
                .event("n3", "paused", 1, "pausedMs", 11_000)
                .pause(1000);
        journals.silence("n2", 1, "n1", 1000).silence("n3", 1, "n1", 1000);
        elect("n2", "n3");
        journals.measures("n2", "n2", 2, 12_000);

        assertThat(stories(journals.of("n2", "n3")))
                .singleElement()
                .asString()
                .startsWith("12 s | n2 was paused; n3 was paused |");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void outageIsReportedAlthoughAPausedVoterWakesToAnOlderLeader(int term) {
        journals.silence("n2", 1, "n1", 1000);
        elect("n2", "n1");
        journals.follows("n1", "n2", 2)
                .pause(5000)
                .silence("n1", 2, "n2", 1000)
                .pause(30_000)
                .event("n3", "paused", 1, "pausedMs", 40_000)
                .pause(1000)
                .silence("n1", 2, "n2", 32_000)
                .campaigns("n1", term, false)
                .cast("n3", "n1", term, null, "n1", 1000, false)
                .wins("n1", term, 2, "n1", "n3");

        assertThat(stories(journals.of("n1", "n3")))
                .singleElement()
                .asString()
                .contains("n3 was paused");
    }

    @Test
    void pauseOfAReplacedLeaderIsNoOutageEvenIfItNeverSteppedDown() {
        journals.silence("n2", 1, "n1", 1000);
        elect("n2", "n3");
        journals.pause(5000).event("n1", "paused", 1, "pausedMs", 6000);

        assertThat(stories(journals.all())).isEmpty();
    }

    @Test
    void linkToAVoterThatTheCandidateHadNotHeardOfIsNotBlamed() {
        List<String> grown = List.of("n1", "n2", "n3", "n4");
        journals.event("n4", "config_changed", 1, "index", 9, "voters", grown);
        leaderExits();
        for (int round = 0; round < 2; round++) {
            journals.pause(5000).event("n3", "prevote_requested", 2);
        }
        journals.silence("n4", 1, "n1", 10_000);
        assertThat(stories(journals.all()))
                .containsExactly("unknown | n1 was down | n2 did not answer | no end is recorded");
    }

    @Test
    void crashIsNotDatedFromAPauseThatTheLeaderOutlived() {
        journals.event("n3", "paused", 1, "pausedMs", 20_000).pause(500);
        reports(true, null, "silent", "n2").pause(1000).silence("n3", 1, "n1", 1000);
        journals.pause(11_000).event("n1", "started", 1);
        elect("n3", "n1");
        journals.measures("n3", "n3", 2, 12_000);
        assertThat(stories(journals.all()))
                .singleElement()
                .asString()
                .startsWith("12 s | n1 was down |");
    }

    @Test
    void outageIsReportedAlthoughAnIsolatedLeaderKeptLeading() {
        journals.silence("n2", 1, "n1", 8000);
        elect("n2", "n3");
        journals.measures("n2", "n2", 2, 8000)
                .pause(2000)
                .event("n1", "stepped_down", 1, "reason", "newer_term")
                .measures("n1", "n2", 2, 100);
        assertThat(lengths(journals.all())).containsExactly("8 s");
    }
}
