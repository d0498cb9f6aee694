package io.raftctl.dashboard.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.keys.lock.LockSurvey;
import io.raftctl.log.RecentEntries;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what {@link DashboardState} keeps and drops when a new poll of the cluster arrives. */
class DashboardStateTest {
    private static ProbeResult answered(int node) {
        Status.Builder status = Status.newBuilder()
                .setNode("n" + node)
                .setDisk(Uuids.bytes(new UUID(1, node)))
                .setAddress("h:" + node)
                .setCluster(Uuids.bytes(new UUID(7, 7)))
                .setState("member")
                .setCommitIndex(40 + node);
        for (int i = 1; i <= 3; i++) {
            status.addVoters(MemberInfo.newBuilder()
                    .setNode("n" + i)
                    .setDisk(Uuids.bytes(new UUID(1, i)))
                    .setAddress("h:" + i));
        }
        return ProbeResult.answered("h:" + node, status.build(), new ClockOffset(0, 1));
    }

    private static ProbeResult silent(int node) {
        return ProbeResult.of("h:" + node, Advice.of("refused"));
    }

    private static Poll poll(long timeMs, ProbeResult... probeResults) {
        return poll(timeMs, List.of(), probeResults);
    }

    private static Poll poll(long timeMs, List<NodeEvent> events, ProbeResult... probeResults) {
        ClusterView view = ClusterView.of(List.of(probeResults), 10);
        return new Poll(
                timeMs,
                List.of(probeResults),
                view,
                events,
                Map.of(),
                Map.of(),
                null,
                5L,
                null,
                LockSurvey.NONE,
                Map.of(),
                Map.of(),
                Map.of());
    }

    @Test
    void keepsAgeButNotStatusOfUnreachableNode() {
        DashboardState state = DashboardState.EMPTY
                .with(poll(1000, answered(1), answered(2), silent(3)))
                .with(poll(4000, answered(1), silent(2), silent(3)))
                .at(9000);
        assertThat(state.nodes()).extracting(NodeState::isLive).containsExactly(true, false, false);
        NodeState stale = state.nodes().get(1);
        assertThat(stale.ageMs(state.nowMs())).isEqualTo(8000);
        assertThat(stale.status()).isNull();
        assertThat(state.observations().silences())
                .containsExactly(new Observations.Silence("n2", 1000));
        assertThat(stale.view().error()).isEqualTo("refused");
        assertThat(state.nodes().get(2).ageMs(state.nowMs())).isNull();
        assertThat(state.isSilent()).isFalse();
        assertThat(state.silentMs()).isZero();
    }

    @Test
    void keepsNodesWhileClusterIsUnreachable() {
        DashboardState state = DashboardState.EMPTY
                .with(poll(1000, answered(1), answered(2), answered(3)))
                .with(poll(2000, silent(1), silent(2)))
                .at(7000);
        assertThat(state.nodes()).extracting(NodeState::name).containsExactly("n1", "n2", "n3");
        assertThat(state.nodes())
                .extracting(node -> node.view().error())
                .containsExactly("refused", "refused", "was not asked");
        assertThat(state.isSilent()).isTrue();
        assertThat(state.silentMs()).isEqualTo(6000);
        assertThat(state.answered()).isNotEqualTo(state.polled());
    }

    @Test
    void countsOutageFromFirstPollIfNoNodeEverAnswered() {
        DashboardState state = DashboardState.EMPTY
                .with(poll(1000, silent(1)))
                .with(poll(3000, silent(1)))
                .at(3500);
        assertThat(state.silentMs()).isEqualTo(2500);
        assertThat(state.nodes()).extracting(NodeState::name).containsExactly("h:1");
    }

    @Test
    void agesAreNotNegativeWhenClockGoesBack() {
        DashboardState state = DashboardState.EMPTY
                .with(poll(5000, answered(1)))
                .with(poll(4000, silent(1)))
                .at(10);
        assertThat(state.silentMs()).isZero();
        assertThat(state.nodes().get(0).ageMs(state.nowMs())).isZero();
    }

    @Test
    @Tag("slow")
    void eventsAndSamplesAreBounded() {
        DashboardState state = DashboardState.EMPTY;
        long seq = 0;
        for (int i = 0; i < DashboardState.SAMPLES + 10; i++) {
            List<NodeEvent> events = new ArrayList<>();
            for (int j = 0; j < 5; j++) {
                events.add(new NodeEvent(i, "n1", ++seq, "started", 1, Map.of()));
            }
            state = state.with(poll(i, events, answered(1)));
        }
        assertThat(state.samples())
                .as("the newest, and one of that second")
                .hasSize(DashboardState.SAMPLES + 1);
        assertThat(state.events()).hasSize(DashboardState.EVENTS);
        assertThat(state.events().get(DashboardState.EVENTS - 1).seq()).isEqualTo(seq);
    }

    @Test
    void keepsNewestEventsOfOversizedPoll() {
        List<NodeEvent> events = new ArrayList<>();
        for (int i = 1; i <= DashboardState.EVENTS + 7; i++) {
            events.add(new NodeEvent(i, "n1", i, "started", 1, Map.of()));
        }
        DashboardState state = DashboardState.EMPTY.with(poll(1, events, answered(1)));
        assertThat(state.events()).hasSize(DashboardState.EVENTS);
        assertThat(state.events().get(0).seq()).isEqualTo(8);
    }

    @Test
    void keepsLogOfUnreachableNodeButDropsLogOfUnknownNode() {
        ClusterView all = ClusterView.of(List.of(answered(1), answered(2)), 10);
        RecentEntries tail = new RecentEntries(3, List.of(), List.of());
        Map<String, RecentEntries> logs = Map.of("n1", tail, "n2", tail, "n9", tail);
        DashboardState state = DashboardState.EMPTY.with(new Poll(
                1,
                List.of(),
                all,
                List.of(),
                Map.of(),
                logs,
                null,
                null,
                null,
                LockSurvey.NONE,
                Map.of(),
                Map.of(),
                Map.of()));
        assertThat(state.logs()).containsOnlyKeys("n1", "n2");
        state = state.with(poll(2, answered(1), silent(2))).with(poll(3, silent(1)));
        assertThat(state.logs()).containsOnlyKeys("n1", "n2");
        assertThat(state.logs().get("n2")).isEqualTo(new FetchedLog("n2", tail, 1));
    }
}
