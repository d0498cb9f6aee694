package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftd.protocol.wire.Incident;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the first screen of the dashboard does not mislead, whatever the window's size. */
class OverviewTest {
    private final PollFixture cluster = new PollFixture(3);
    private final TestScreen screen = screen(80, 24).on(cluster.poll());

    private static TestScreen screen(int columns, int rows) {
        return new TestScreen(TestScreen.plain(), new FakeActionRunner(), columns, rows);
    }

    private void rename(String node, String id) {
        cluster.change(node, status -> status.setNode(id).clearCluster().setState("waiting"));
    }

    @Test
    void deadLeaderIsShownWithoutRoleOrOldMetrics() {
        screen.on(cluster.lead("n2", 4)
                .silence("n1", "connection refused")
                .pass(3000)
                .poll());
        assertThat(screen.lines().get(4)).matches("│ ▸ ✖ n1 +- +unreachable 3s +- +▁? +- +- +│");
        assertThat(screen.text()).containsOnlyOnce("★").containsPattern("n1 +▇✖·");
        assertThat(screen.press(KeyType.Enter).text())
                .contains("connection refused")
                .doesNotContain("GiB");
    }

    @Test
    void zonesAppearOnceNodesReportThem() {
        assertThat(screen.on(cluster.poll()).text()).doesNotContain("ZONE", "Zones");
        cluster.change("n1", status -> status.setZone("east"))
                .change("n2", status -> status.setZone("east"))
                .change("n3", status -> status.setZone("west"));
        assertThat(screen.on(cluster.poll()).text())
                .containsPattern("n3 +west +follower")
                .contains("\n  Zones: cannot lose east; can lose west");
        assertThat(screen.on(cluster.silence("n3", "connection refused").poll()).text())
                .containsPattern("n3 +west +-")
                .doesNotContain("unknown");
    }

    @Test
    void repeatedFailoversShowWithoutAKey() {
        for (int term = 1; term <= 5; term++) {
            Incident.Builder failover = Incident.newBuilder()
                    .setKind(Incident.Kind.FAILOVER)
                    .setNode("n2")
                    .setTerm(term);
            cluster.change("n1", status -> status.addIncidents(failover));
        }
        assertThat(screen.on(cluster.poll()).lines().get(0))
                .contains("HEALTHY", "1 warning", "leader n1", "can lose 1");
        assertThat(screen.text()).contains("Problems");
    }

    @Test
    void followerThatFellBehindStandsOutAfterItHasCaughtUp() {
        long last = cluster.status("n1").getLastIndex();
        for (long lag : new long[] {0, 100, 0}) {
            cluster.change("n1", status -> status.getPeersBuilder(1).setMatchIndex(last - lag));
            screen.on(cluster.pass(6000).poll());
        }
        assertThat(screen.text()).containsPattern("n3 .*▇").doesNotContainPattern("n2 +foll.*▇");
    }

    @Test
    void requestsThatSucceededAreNoNews() {
        TestScreen large = screen(120, 40);
        for (String result : new String[] {"OK", "DENIED"}) {
            cluster.event("n1", "access", 3, "action", "relay to n4", "result", result);
        }
        assertThat(large.on(cluster.poll()).text())
                .contains("relay to n4: denied")
                .doesNotContain("relay to n4: ok");
    }

    @Test
    void statusThatIsOverdueIsShownAsOld() {
        Poll poll =
                cluster.pass(1000).poll().poll().with(Map.of(), Map.of("127.0.0.1:7001", 1500L));
        assertThat(screen.on(new UiEvent.Polled(poll)).text())
                .containsPattern("\\? n1 +leader +silent for 1s")
                .containsPattern("n2 +follower +up")
                .contains("1 silent")
                .containsPattern("Writes per second ─+ - ─");
    }

    @Test
    void leaderOfOlderTermHasNoRole() {
        cluster.lead("n2", 4)
                .change("n1", s -> s.setRole("leader").setLeader("n1").setTerm(3));
        assertThat(screen.on(cluster.poll()).text())
                .containsOnlyOnce("★")
                .containsPattern("n1 +- +old leader");
    }

    @Test
    void recentEventsAreSortedByTimeAndNotByTerm() {
        cluster.pass(9000).event("n3", "started", 1).pass(-5000).event("n1", "stopping", 3);
        assertThat(screen.on(cluster.poll()).text())
                .containsSubsequence("n1  stopped", "n3  started");
    }

    @Test
    void timeWithoutLeaderComesFromEventsBeforeTheFirstPoll() {
        cluster.event("n2", "election_timeout", 3, "leader", "n1", "silentMs", 2000);
        cluster.silence("n1", "refused").silence("n3", "refused").pass(154_000);
        assertThat(screen(80, 24).on(cluster.poll()).text())
                .contains("no leader for 2m36s", "d doctor")
                .doesNotContain("T transfer");
    }

    @Test
    void selectedNodeStaysSelectedWhenOrderChanges() {
        rename("n3", "a1");
        assertThat(screen.on(cluster.poll()).text()).containsSubsequence("a1", "▸ ★ n1");
    }

    @Test
    void longIdIsTruncatedInTableButCompleteInNodeDetails() {
        rename("n3", "a-node-with-a-very-very-long-name");
        assertThat(screen.on(cluster.poll()).lines().get(4))
                .contains("a-node-wi…ery-very-long-name");
        assertThat(screen.type("g").press(KeyType.Enter).text())
                .contains("Node a-node-with-a-very-very-long-name");
    }

    @Test
    void readonlyDashboardDoesNotAdviseDisabledKeys() {
        cluster.change("n1", status -> status.setDiskFreeBytes(100 << 20));
        DashboardOptions readonly = new DashboardOptions(true, false, false, null, 500, null);
        assertThat(new TestScreen(readonly, new FakeActionRunner(), 80, 24)
                        .on(cluster.poll())
                        .text())
                .contains("DEGRADED", "next: raftctl leader transfer");
    }

    @Test
    void healthLineIsVisibleAtEveryWindowSize() {
        cluster.silence("n3", "connection refused");
        for (int columns : new int[] {40, 59, 60, 79, 80, 120}) {
            for (int rows = 1; rows <= 15; rows++) {
                assertThat(screen(columns, rows)
                                .on(cluster.poll())
                                .type("?")
                                .lines()
                                .get(0))
                        .startsWith("▲ DEGRADED")
                        .contains("can lose none");
            }
        }
    }

    @Test
    void changeOfMembersIsCreditedToTheLeaderOfItsTerm() {
        PollFixture changed = new PollFixture(3).elect();
        List<String> voters = List.of("n1", "n2", "n3");
        changed.event("n3", "config_changed", 0, "index", 1, "voters", voters);
        for (String node : List.of("n3", "n1")) {
            changed.event(
                    node,
                    "config_changed",
                    3,
                    "index",
                    9,
                    "voters",
                    voters,
                    "learners",
                    List.of("n4"));
        }
        changed.event("n3", "config_changed", 4, "index", 12, "voters", voters);
        assertThat(tall(changed).text())
                .contains("  n1  added n4 as a learner")
                .containsPattern(":\\d\\d {6}removed .*n4");
    }

    @Test
    void overviewAndNodePageGiveTheStateOneNameAndOneSize() {
        PollFixture small = new PollFixture(1)
                .change("n1", s -> s.setStateSize(25 << 10).setStateLimit(2L << 30));
        TestScreen overview = tall(small);
        assertThat(overview.text()).contains("state 25 KiB of 2 GiB");
        assertThat(overview.press(KeyType.Enter).text()).contains("State size   25 KiB of 2 GiB");
    }

    private static TestScreen tall(PollFixture polled) {
        return new TestScreen(TestScreen.plain(), new FakeActionRunner(), 120, 50)
                .on(polled.poll());
    }
}
