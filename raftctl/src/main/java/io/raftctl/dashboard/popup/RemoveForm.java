package io.raftctl.dashboard.popup;

import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import io.raftd.quorum.Voters;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard dialog that removes a member. The operator must type the member's name to confirm.
 */
public final class RemoveForm extends ActionForm {
    private final String name;

    /** The member as it was when the dialog opened. */
    private final @Nullable NodeView member;

    public RemoveForm(ClusterView cluster, String name) {
        super('R', "Remove " + name + " from the cluster", "Remove");
        this.name = name;
        this.member = cluster.member(name);
    }

    private boolean leavesNoSpare(ClusterView cluster) {
        Voters<NodeView> now = cluster.voters();
        List<NodeView> rest =
                now.current().stream().filter(node -> !node.isCalled(name)).toList();
        return cluster.quorum() != null
                && member != null
                && member.isVoter()
                && now.changingTo(rest).changed().canLose() == 0;
    }

    /**
     * Returns whether the removed node has shut itself down. A node shuts down when the leader
     * informs it of its removal. This method assumes a shutdown if two conditions hold: the leader
     * could reach the node before the removal, and the node no longer answers.
     */
    private boolean hasStopped(ClusterView cluster) {
        NodeView.Progress progress = member == null ? null : member.progress();
        return progress != null
                && progress.reachable()
                && cluster.nodes().stream()
                        .noneMatch(node -> node.isCalled(name) && node.isReachable());
    }

    @Override
    List<FormControl> controls() {
        return List.of();
    }

    @Override
    String confirmation() {
        return name;
    }

    @Override
    Action action() {
        return new Action.Remove(name);
    }

    @Override
    String command() {
        return "member remove " + name;
    }

    @Override
    List<PopupLine> plan(Answer dryRun, ClusterView cluster) {
        List<PopupLine> lines = lines(dryRun.lines());
        lines.add(PopupLine.BLANK);
        if (leavesNoSpare(cluster)) {
            lines.add(PopupLine.warning("After this, one failure would stop all writes."));
            lines.add(PopupLine.detail("To replace " + name + " instead, cancel and press X."));
        }
        lines.add(PopupLine.warning(name + " can never rejoin with its current data directory,"
                + " only with an empty one."));
        return lines;
    }

    @Override
    String progress(ClusterView cluster) {
        return "Removing " + name;
    }

    @Override
    boolean isVisibleIn(ClusterView cluster) {
        return cluster.quorum() != null && cluster.member(name) == null;
    }

    @Override
    List<PopupLine> result(Answer answer, ClusterView cluster, List<LeaderChange> changes) {
        String removed = name + " is no longer a member.";
        if (!isVisibleIn(cluster)) {
            return List.of(PopupLine.good(removed));
        }
        String process = hasStopped(cluster)
                ? "raftd on " + name + " has stopped"
                : "Stop raftd on " + name + " if it is running";
        return List.of(
                PopupLine.good(removed + " " + voters(cluster)),
                PopupLine.detail(process + "; its data directory can be deleted."));
    }

    @Override
    List<PopupLine> problems(ClusterView cluster) {
        List<PopupLine> problems = super.problems(cluster);
        return problems.isEmpty() && cluster.canLose() == 0
                ? List.of(
                        PopupLine.warning("One more failure would stop all writes."),
                        PopupLine.detail("next: press A to add a node"))
                : problems;
    }
}
