package io.raftctl.dashboard.popup;

import io.raftctl.cluster.TransferWatch;
import io.raftctl.cluster.diagnosis.JoinerView;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The dashboard dialog that adds a node as a voter or as a learner. */
public final class AddForm extends ActionForm {
    private final FormControl.Input id = new FormControl.Input("Id");
    private final FormControl.Input address = new FormControl.Input("Address");
    private final FormControl.Choice role = new FormControl.Choice(
            "Role", List.of("voter", "learner: gets all data, but does not vote"), 0);

    /** Creates the form, filled in for the first node that waits to be added. */
    public AddForm(List<JoinerView> waiting) {
        super('A', "Add a member", "Add");
        if (!waiting.isEmpty()) {
            id.fill(waiting.getFirst().id());
            address.fill(waiting.getFirst().address());
        }
    }

    private boolean isLearner() {
        return role.chosen() == 1;
    }

    @Override
    List<FormControl> controls() {
        return List.of(id, address, role);
    }

    @Override
    @Nullable
    Action action() {
        return id.text().isEmpty() || address.text().isEmpty()
                ? null
                : new Action.Add(id.text(), address.text(), isLearner());
    }

    @Override
    String command() {
        return "member add " + id.text() + " " + address.text() + (isLearner() ? " --learner" : "");
    }

    @Override
    String progress(ClusterView cluster) {
        TransferWatch.Activity transfer =
                TransferWatch.activity(cluster, cluster.member(id.text()));
        return transfer == null ? "Adding " + id.text() : transfer.text();
    }

    @Override
    boolean isVisibleIn(ClusterView cluster) {
        NodeView node = cluster.member(id.text());
        return node != null && node.isLearner() == isLearner() && !cluster.joint();
    }

    @Override
    List<PopupLine> result(Answer answer, ClusterView cluster, List<LeaderChange> changes) {
        return List.of(PopupLine.good(id.text() + " is a " + (isLearner() ? "learner" : "voter")
                + " now." + (isVisibleIn(cluster) ? " " + voters(cluster) : "")));
    }
}
