package io.raftctl.dashboard.popup;

import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;

import java.util.ArrayList;
import java.util.List;

/** The dashboard dialog that undoes a write. Its plan, question and result are the verb's own. */
public final class UndoForm extends ActionForm {
    private final long index;

    public UndoForm(long index) {
        super('U', "Undo entry " + index, "Undo");
        this.index = index;
    }

    @Override
    List<FormControl> controls() {
        return List.of();
    }

    @Override
    Action action() {
        return new Action.Undo(index);
    }

    @Override
    String command() {
        return "undo --index " + index;
    }

    @Override
    List<PopupLine> plan(Answer dryRun, ClusterView cluster) {
        List<PopupLine> lines = lines(dryRun.lines());
        if (dryRun.question() != null) {
            lines.add(PopupLine.warning(dryRun.question()));
        }
        return lines;
    }

    @Override
    boolean hasWork(Answer dryRun) {
        return dryRun.question() != null;
    }

    @Override
    String progress(ClusterView cluster) {
        return "Undoing entry " + index;
    }

    /** The status of the nodes says nothing about keys. */
    @Override
    boolean isVisibleIn(ClusterView cluster) {
        return false;
    }

    @Override
    List<PopupLine> result(Answer answer, ClusterView cluster, List<LeaderChange> changes) {
        List<PopupLine> lines = new ArrayList<>();
        answer.page()
                .forEach(line -> lines.add(
                        lines.isEmpty() ? PopupLine.good(line.text()) : PopupLine.of(line.text())));
        return lines;
    }
}
