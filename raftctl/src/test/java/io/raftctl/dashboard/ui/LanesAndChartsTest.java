package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the dashboard draws over time: who led, and the charts. */
class LanesAndChartsTest {
    private final PollFixture cluster = new PollFixture(3);
    private final TestScreen screen =
            new TestScreen(TestScreen.plain(), new FakeActionRunner(), 120, 40);

    private String lane(String node) {
        return screen.lines().stream()
                .filter(line -> line.startsWith("│ " + node + "  "))
                .findFirst()
                .orElseThrow();
    }

    private void writes(int seconds, int perSecond) {
        for (int i = 0; i < seconds; i++) {
            cluster.change(
                    "n1",
                    s -> s.setCommitIndex(s.getCommitIndex() + perSecond).setWriteP99Us(4100));
            screen.on(cluster.pass(1000).poll());
        }
    }

    @Test
    void lanesAreFullAtTheFirstPollAndZoomOutToAWeek() {
        cluster.elect().event("n2", "started", 2).pass(Duration.ofDays(3).toMillis());
        screen.on(cluster.poll()).type("2");
        assertThat(lane("n1")).matches("│ n1  ▇+ │");
        assertThat(lane("n3")).matches("│ n3  ─+ │");
        assertThat(screen.type("-").text()).contains("-5m");
        assertThat(screen.type("-------").text()).contains("-7d", "-1d");
        assertThat(lane("n1")).matches("│ n1   {60,66}▇+ │");
        assertThat(lane("n2")).matches("│ n2  +▇✖─+ │");
        assertThat(screen.type("++++++++").text()).contains("-60s").doesNotContain("-7d");
    }

    @Test
    void deathShowsAtTheNextPoll() {
        screen.on(cluster.poll()).on(cluster.pass(5000).poll());
        screen.on(cluster.silence("n3", "connection refused").pass(100).poll());
        assertThat(lane("n3")).endsWith("─✖ │");
    }

    @Test
    void newMemberIsNotDownBeforeItWasAsked() {
        screen.on(cluster.elect().unasked("n3").poll()).on(cluster.pass(1000).poll());
        assertThat(lane("n3")).doesNotContain("✖", "·");
        screen.on(cluster.askAll().pass(1000).poll()).on(cluster.pass(5000).poll());
        assertThat(lane("n3")).matches("│ n3 +─+ │");
    }

    @Test
    void memberThatNeverAnsweredIsNotDownBeforeItWasAdded() {
        cluster.event("n1", "config_changed", 3, "index", 1, "voters", List.of("n1", "n2"))
                .event("n1", "leader_elected", 3, "leader", "n1")
                .pass(50_000)
                .event(
                        "n1",
                        "config_changed",
                        3,
                        "index",
                        9,
                        "voters",
                        List.of("n1", "n2"),
                        "learners",
                        List.of("n3"))
                .silence("n3", "connection refused")
                .change("n1", s -> s.getPeersBuilder(1).clearLastContactMs());
        screen.on(cluster.pass(5000).poll());
        assertThat(lane("n3")).matches("│ n3 +✖·{5,12} │");
    }

    @Test
    void nothingIsKnownWhileNoNodeAnswers() {
        screen.on(cluster.poll()).on(cluster.pass(5000).poll());
        screen.on(cluster.silenceAll().pass(1000).poll()).on(cluster.pass(5000).poll());
        assertThat(lane("n1")).matches("│ n1 +▇+ {9,}│");
    }

    @Test
    void skewedClockDoesNotMoveALane() {
        cluster.skew("n3", 3_600_000)
                .pass(3_600_000)
                .event("n3", "started", 3)
                .pass(30_000 - 3_600_000);
        screen.on(cluster.poll());
        assertThat(lane("n3")).matches("│ n3  {55,59}─{55,59} │");
    }

    @Test
    void chartHasAScaleAGapAndAMarkAtEachElection() {
        writes(20, 1480);
        cluster.event("n1", "leader_elected", 3, "leader", "n1").pass(20_000);
        writes(10, 1480);
        assertThat(screen.text())
                .containsPattern("Writes per second ─+ 1,480 ─")
                .containsPattern("Write latency, p99 ─+ 4.1 ms ─")
                .contains(" 1,600┤", " 800┤", "6ms┤", "3ms┤")
                .containsPattern("0└┈+─+▲┈+─+ ││");
    }

    @Test
    void chartsSideBySideShareTheScaleOfTheirUnit() {
        cluster.read(35_000L);
        writes(3, 10);
        assertThat(screen.type("6").lines())
                .anyMatch(line -> line.matches("│ +40ms┤.*││ +40ms┤.*"));
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1000})
    void loadComesFromTheCountOfRequests(int refreshMs) {
        for (int ms = 0; ms < 15_000; ms += refreshMs) {
            long uptimeMs = 3_600_000L + ms;
            long served = 7L * ms / 1000;
            cluster.change("n1", s -> s.setUptimeMs(uptimeMs).setRequests(served));
            screen.on(cluster.poll());
            cluster.pass(refreshMs);
        }
        assertThat(screen.type("6").text())
                .containsPattern("Requests per second ─+ 7 ─")
                .containsPattern("Writes per second ─+ 0 ─");
    }

    @Test
    void networkShowsRoundTripsAndNotTheAgeOfTheLastMessage() {
        cluster.change("n1", s -> s.addRoundTripsBuilder().setNode("n2").setUs(420));
        assertThat(screen.on(cluster.poll()).type("3").text())
                .containsPattern("n1 +· +● 0.42ms +● - ");
    }

    @Test
    void outageLeavesTheLabelsOfTheAxis() {
        cluster.elect().pass(60_000).event("n1", "paused", 3, "pausedMs", 40_000);
        assertThat(screen.on(cluster.poll()).type("2").text()).containsPattern("━-30s━+-15s━+now");
    }

    @Test
    void healingOfASplitIsOneEvent() {
        cluster.event("n2", "leader_elected", 2, "leader", "n2")
                .pass(9000)
                .event("n2", "stepped_down", 2, "reason", "quorum_lost")
                .event("n1", "leader_elected", 3, "leader", "n1")
                .pass(12_000)
                .event("n2", "leader_changed", 3, "leader", "n1");
        screen.on(cluster.poll());
        screen.on(cluster.event("n2", "log_truncated", 3, "from", 10, "to", 100).poll());
        for (String view : List.of("1", "5")) {
            assertThat(screen.type(view).text())
                    .containsPattern("split healed:? +n2 stepped down, and dropped 91 uncommitted")
                    .doesNotContain("index 10 to 100");
        }
    }

    @Test
    void candidacyThatAPollFoundLastsOnlyAsLongAsTheJournalSays() {
        screen.on(cluster.poll()).on(cluster.pass(5000).poll());
        cluster.event("n3", "role_changed", 3, "from", "follower", "to", "precandidate")
                .pass(40);
        cluster.change("n3", s -> s.setRole("precandidate").setWallTimeMs(cluster.now()))
                .pass(45);
        cluster.event("n3", "role_changed", 3, "from", "precandidate", "to", "follower");
        // The poll waits for its slowest node, and so ends after the candidacy.
        screen.on(cluster.pass(200).poll());
        cluster.pass(2000).change("n3", s -> s.setRole("follower").setWallTimeMs(cluster.now()));
        screen.on(cluster.poll()).on(cluster.pass(2000).poll());
        assertThat(lane("n3")).matches("│ n3 +─+▒─+ │");
    }

    @Test
    void nodeWhoseClockIsALittleBehindComesBackAfterItWasDown() {
        screen.on(cluster.poll()).on(cluster.pass(5000).poll());
        screen.on(cluster.silence("n3", "no answer").pass(2000).poll());
        PollFixture back = new PollFixture(3).pass(7100);
        back.change("n3", s -> s.setWallTimeMs(back.now() - 900));
        screen.on(back.poll()).on(back.pass(5000).poll());
        assertThat(lane("n3")).matches("│ n3 +─+✖·+─{8,} │");
    }

    @ParameterizedTest
    @CsvSource({"9, 0, 0", "9, 4, 4", "1, 5000000, 1"})
    void writesAreTheEntriesThatRaiseTheRevision(int entries, int revisions, int writes) {
        cluster.change("n1", s -> s.getCoordinationBuilder().setRevision(50));
        screen.on(cluster.poll());
        cluster.change(
                "n1",
                s -> s.setCommitIndex(120 + entries)
                        .getCoordinationBuilder()
                        .setRevision(50 + revisions));
        assertThat(screen.on(cluster.pass(1000).poll()).text())
                .containsPattern("Writes per second ─+ " + writes + " ─");
    }

    @Test
    void stepsOfAnElectionLineUp() {
        cluster.elect().event("node-frankfurt-2", "leader_changed", 3, "leader", "n1");
        assertThat(screen.on(cluster.poll()).type("2").press(KeyType.Enter).text())
                .contains("  n3                votes for n1", "  node-frankfurt-2  follows n1");
    }
}
