package io.raftctl.dashboard.popup;

import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The dashboard dialog that takes a snapshot on the selected node or on every node. */
public final class SnapshotForm extends ActionForm {
    private static final String ALL = "every node";

    private final @Nullable String selected;
    private final FormControl.Choice choice;

    public SnapshotForm(@Nullable String selected) {
        super('S', "Take a snapshot", "Take");
        this.selected = selected;
        choice = new FormControl.Choice(
                "On", selected == null ? List.of(ALL) : List.of(selected, ALL), 0);
    }

    private @Nullable String node() {
        return choice.chosen() == 0 ? selected : null;
    }

    @Override
    List<FormControl> controls() {
        return List.of(choice);
    }

    @Override
    Action action() {
        return new Action.TakeSnapshot(node());
    }

    @Override
    String command() {
        return "snapshot take " + (node() == null ? "--all" : "--node " + node());
    }

    @Override
    List<PopupLine> plan(Answer dryRun, ClusterView cluster) {
        List<PopupLine> lines = lines(dryRun.lines());
        lines.add(PopupLine.of("Reads and writes are not interrupted."));
        return lines;
    }

    @Override
    String progress(ClusterView cluster) {
        return "Taking a snapshot on " + Objects.requireNonNullElse(node(), ALL);
    }

    @Override
    boolean isVisibleIn(ClusterView cluster) {
        return true;
    }

    @Override
    List<PopupLine> result(Answer answer, ClusterView cluster, List<LeaderChange> changes) {
        return List.of(
                PopupLine.good(Objects.requireNonNullElse(node(), "Every node")
                        + " has a current snapshot."),
                PopupLine.detail("For a backup: raftctl snapshot save FILE"));
    }
}
