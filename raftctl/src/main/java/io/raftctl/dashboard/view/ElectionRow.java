package io.raftctl.dashboard.view;

import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.events.timeline.ElectionStep;
import io.raftctl.events.timeline.EventText;
import io.raftctl.events.timeline.LeaderChange;
import io.raftctl.events.timeline.LeaderChangeText;
import io.raftctl.output.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of the dashboard's Elections view: one change of leader. */
record ElectionRow(LeaderChange change, DashboardState state) implements ViewItem {
    /**
     * Returns one line for each step of the election, such as a vote. The line includes the step's
     * time and node.
     */
    List<String> steps() {
        return ElectionStep.of(change, state.events()).stream()
                .map(step -> ShortText.clock(step.timeMs(), change.timeMs()) + "  " + step.node()
                        + "  " + step.text())
                .toList();
    }

    List<String> refusals() {
        return change.refusals().stream()
                .map(refusal -> refusal.voter() + ": " + EventText.refusal(refusal.reason()))
                .toList();
    }

    @Override
    public String key() {
        return change.term() + "/" + change.leader();
    }

    @Override
    public @Nullable String node() {
        return change.hasLeader() ? change.leader() : null;
    }

    @Override
    public String text() {
        return String.join(
                " ",
                "term " + change.term(),
                LeaderChangeText.leader(change),
                change.why(),
                change.sentence());
    }

    @Override
    public Details details() {
        Details.Builder all = new Details.Builder("Term " + change.term())
                .put("time", Text.time(change.timeMs()))
                .put("leader", LeaderChangeText.leader(change))
                .put("why", change.why())
                .put("no leader for", LeaderChangeText.leaderless(change))
                .put("detail", change.sentence());
        String name = "steps";
        for (String step : steps()) {
            all.put(name, step);
            name = "";
        }
        return all.build();
    }
}
