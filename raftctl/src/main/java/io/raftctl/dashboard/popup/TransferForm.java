package io.raftctl.dashboard.popup;

import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.Tone;
import io.raftctl.cluster.diagnosis.NodeStateText;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The dashboard dialog that transfers leadership to another voter. */
public final class TransferForm extends ActionForm {
    private final List<String> targets;
    private final FormControl.Choice choice;

    /**
     * Creates the form. At least one other voter must be able to become the leader (see
     * {@link #successors}). If {@code selected} names such a voter, that voter is the default
     * choice.
     */
    public TransferForm(ClusterView cluster, @Nullable String selected) {
        super('T', "Transfer leadership", "Transfer");
        List<NodeView> nodes = successors(cluster);
        targets = nodes.stream().map(NodeView::name).toList();
        int width = targets.stream().mapToInt(String::length).max().orElse(0);
        List<String> options = nodes.stream()
                .map(node -> FormControl.padded(node.name(), width) + "   lag "
                        + Objects.toString(lag(node), "-") + ", " + disk(node))
                .toList();
        choice = new FormControl.Choice(
                "To", options, selected == null ? 0 : Math.max(0, targets.indexOf(selected)));
    }

    /**
     * Returns the voters that can become the leader, best first. Voters without a problem come
     * before the others, and each group is sorted by lag.
     */
    public static List<NodeView> successors(ClusterView cluster) {
        return cluster.usableVoters().stream()
                .filter(node -> !node.name().equals(cluster.leader()))
                .sorted(Comparator.comparing(
                                (NodeView node) -> NodeStateText.tone(cluster, node) != Tone.PLAIN)
                        .thenComparingLong(
                                node -> Objects.requireNonNullElse(lag(node), Long.MAX_VALUE))
                        .thenComparing(NodeView::name))
                .toList();
    }

    private static @Nullable Long lag(NodeView node) {
        NodeView.Progress progress = node.progress();
        return progress == null || !progress.reachable() ? null : progress.lag();
    }

    private static String disk(NodeView node) {
        var status = node.status();
        return (status == null ? "-" : Text.size(status.getDiskFreeBytes())) + " of disk free";
    }

    private String target() {
        return targets.get(choice.chosen());
    }

    @Override
    List<PopupLine> introduction(ClusterView cluster) {
        NodeView leader = cluster.leaderNode();
        String now = leader == null
                ? "none"
                : FormControl.padded(leader.name(), 10) + "  " + disk(leader);
        return List.of(PopupLine.of("Leader now  " + now), PopupLine.BLANK);
    }

    @Override
    List<FormControl> controls() {
        return List.of(choice);
    }

    @Override
    Action action() {
        return new Action.TransferLeadership(target());
    }

    @Override
    String command() {
        return "leader transfer " + target();
    }

    @Override
    List<PopupLine> plan(Answer dryRun, ClusterView cluster) {
        if (isVisibleIn(cluster)) {
            return List.of(PopupLine.of(target() + " is already the leader."));
        }
        String leader = Objects.requireNonNullElse(cluster.leader(), "the leader");
        return lines(List.of(
                "Writes usually pause for milliseconds, at worst for seconds.",
                leader + " stays a voter and follows " + target() + ".",
                "If " + target() + " does not take over, " + leader + " remains the leader."));
    }

    @Override
    String progress(ClusterView cluster) {
        return "Handing leadership to " + target();
    }

    @Override
    boolean isVisibleIn(ClusterView cluster) {
        return target().equals(cluster.leader());
    }

    @Override
    List<PopupLine> result(Answer answer, ClusterView cluster, List<LeaderChange> changes) {
        if (!isVisibleIn(cluster)) {
            return List.of(PopupLine.good(target() + " took over."));
        }
        String leads = target() + " is now the leader, in term " + cluster.term() + ".";
        LeaderChange change = changes.isEmpty() ? null : changes.getLast();
        if (change == null || !Objects.equals(cluster.term(), change.term())) {
            return List.of(PopupLine.good(leads));
        }
        boolean follows =
                successors(cluster).stream().anyMatch(node -> node.name().equals(change.former()));
        PopupLine summary =
                PopupLine.good(leads + (follows ? " " + change.former() + " follows." : ""));
        return change.leaderlessMs() == null
                ? List.of(summary)
                : List.of(
                        summary,
                        PopupLine.detail("No leader for " + change.leaderlessText() + "."));
    }
}
