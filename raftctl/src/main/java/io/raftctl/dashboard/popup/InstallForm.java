package io.raftctl.dashboard.popup;

import io.raftctl.cluster.TransferWatch;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The dashboard dialog that replaces a follower's state with a new snapshot of the leader. */
public final class InstallForm extends ActionForm {
    private final List<String> followers;
    private final FormControl.Choice choice;

    /** Creates the form. There must be {@link #followers}. */
    public InstallForm(ClusterView cluster, @Nullable String selected) {
        super('I', "Install a snapshot", "Install");
        followers = followers(cluster);
        choice = new FormControl.Choice(
                "On", followers, selected == null ? 0 : Math.max(0, followers.indexOf(selected)));
    }

    /** Returns the members that can receive a snapshot. */
    public static List<String> followers(ClusterView cluster) {
        return cluster.members().stream()
                .filter(node -> node.isReachable() && !node.name().equals(cluster.leader()))
                .map(NodeView::name)
                .sorted()
                .toList();
    }

    private String node() {
        return followers.get(choice.chosen());
    }

    @Override
    List<FormControl> controls() {
        return List.of(choice);
    }

    @Override
    Action action() {
        return new Action.InstallSnapshot(node());
    }

    @Override
    String command() {
        return "snapshot install " + node() + " --force";
    }

    @Override
    String progress(ClusterView cluster) {
        TransferWatch.Activity transfer = TransferWatch.activity(cluster, cluster.member(node()));
        return transfer == null ? "Installing a snapshot on " + node() : transfer.text();
    }

    @Override
    boolean isVisibleIn(ClusterView cluster) {
        return true;
    }

    @Override
    List<PopupLine> result(Answer answer, ClusterView cluster, List<LeaderChange> changes) {
        return List.of(PopupLine.good(node() + " has installed the leader's snapshot."));
    }
}
