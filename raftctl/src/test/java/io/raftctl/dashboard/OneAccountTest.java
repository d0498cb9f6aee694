package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.timeline.ElectionHistory;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.Role;
import io.raftctl.dashboard.model.RoleHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks on recordings of real clusters that the dashboard dates no loss of a leader by itself. */
class OneAccountTest {
    @ParameterizedTest
    @ValueSource(strings = {"first-release", "second-release", "third-release", "three", "night"})
    void gapBetweenTwoLeadersLanesIsTheTimeWithoutALeader(String recording) throws IOException {
        DashboardState state = DashboardState.EMPTY;
        for (Poll poll : RecordedScenes.polls(recording)) {
            state = state.with(poll);
        }
        assertThat(state.history()).isEqualTo(ElectionHistory.read(state.events()));
        int checked = 0;
        for (LeaderChange change : state.changes()) {
            for (NodeState node : state.nodes()) {
                if (change.leaderlessMs() != null && node.name().equals(change.former())) {
                    assertThat(endsOfLeading(RoleHistory.of(state, node)))
                            .as(change.sentence())
                            .contains(change.timeMs() - change.leaderlessMs());
                    checked++;
                }
            }
        }
        assertThat(checked).isPositive();
    }

    private static List<Long> endsOfLeading(List<Role.Change> lane) {
        List<Long> ends = new ArrayList<>();
        for (int i = 1; i < lane.size(); i++) {
            if (lane.get(i - 1).role() == Role.LEADER) {
                ends.add(lane.get(i).timeMs());
            }
        }
        return ends;
    }
}
