package io.raftctl.dashboard.view;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.timeline.ElectionStep;
import io.raftctl.cluster.timeline.EventText;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.timeline.Outage;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.LogPlace;
import io.raftd.text.NameColumn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of the dashboard's Elections view: one change of leader. */
record ElectionRow(LeaderChange change, DashboardState state) implements ViewItem {
    /** Returns a line for each step of the election, such as a vote, and for each refusal. */
    List<Spans> steps() {
        List<Spans> lines = new ArrayList<>();
        List<ElectionStep> steps = ElectionStep.of(change, state.events());
        NameColumn names = NameColumn.of(steps.stream().map(ElectionStep::node));
        for (ElectionStep step : steps) {
            lines.add(Spans.faint(ShortText.clock(step.timeMs(), change.timeMs()) + "  ")
                    .add(
                            names.pad(step.node()),
                            step.node().equals(change.leader())
                                    ? CellStyle.LEADER
                                    : CellStyle.PLAIN)
                    .add("  " + step.text(), CellStyle.PLAIN));
        }
        change.refusals()
                .forEach(refusal -> lines.add(Spans.of(
                        refusal.voter() + " refused: " + EventText.refusal(refusal.reason()),
                        CellStyle.WARNING)));
        return lines;
    }

    boolean endsAnOutage() {
        return state.downtimes().stream()
                .anyMatch(outage -> outage.term() < change.term()
                        && outage.touches(change.term())
                        && outage.end() != null);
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
    public LogPlace place(DashboardState shown) {
        return change.hasLeader()
                ? new LogPlace.Term(change.term())
                : new LogPlace.Time(change.timeMs());
    }

    @Override
    public String text() {
        return String.join(
                " ", "term " + change.term(), change.leaderText(), change.why(), change.sentence());
    }

    @Override
    public Details details() {
        Details.Builder all = new Details.Builder("Term " + change.term())
                .put("time", Text.time(change.timeMs()))
                .put("leader", change.leaderText())
                .put("why", change.why())
                .put("no leader for", change.leaderlessText())
                .put("detail", change.sentence());
        for (Outage outage : state.downtimes()) {
            if (outage.touches(change.term())) {
                all.put("outage", Text.time(outage.timeMs()));
                outage.story().forEach(all::put);
            }
        }
        return all.putLines("steps", steps().stream().map(Spans::text).toList()).build();
    }
}
