package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.Status;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses what an operator should do about running nodes that have lost their files and cannot
 * write them again, for example because the data directory was deleted. Such a node has its data
 * only in memory, and loses that data when it stops. So the operator is told to stop the node only
 * if the other voters still have a quorum, or after saving a backup.
 *
 * @param view the status that each node gave when raftctl last asked
 */
record RescueAdvice(ClusterView view) {
    private static final String FILE = "rescue.snap";
    private static final Step BACKUP =
            Step.of("before you stop any node:").command("snapshot", "save", FILE, "--stale");

    private List<String> lostVoters() {
        return MemberLookup.voters(
                view, node -> node.isBeyondRepair() && cure(node).isEmpty());
    }

    /**
     * Returns whether the voters that still have their files are too few for a quorum. A voter that
     * is down is assumed to have its files. So is a voter whose data directory was only moved or
     * made inaccessible.
     */
    private boolean isQuorumLost() {
        return view.voters()
                        .surplus(node -> !node.isBeyondRepair() || cure(node).isPresent())
                < 0;
    }

    /**
     * Adapts {@code steps}, the usual advice for a cluster that accepts no writes, to nodes that
     * have lost their files. If no node has, the steps are returned unchanged.
     *
     * <p>If a voter has its data only in memory, a step that saves a backup is put first. That step
     * is the only one if too few voters still have their files for a quorum. If data directories
     * were merely moved or made inaccessible, the only advice is to undo that.
     */
    List<Step> before(List<Step> steps) {
        List<Step> cures =
                view.members().stream().flatMap(node -> cure(node).stream()).toList();
        if (!cures.isEmpty() && lostVoters().isEmpty()) {
            return cures;
        }
        if (lostVoters().isEmpty()) {
            return steps;
        }
        return isQuorumLost()
                ? List.of(BACKUP)
                : Stream.concat(Stream.of(BACKUP), steps.stream()).toList();
    }

    /**
     * Returns the step that gives a node its data directory back, if the directory was only moved
     * or made inaccessible. Otherwise returns nothing.
     */
    private static Optional<Step> cure(NodeView node) {
        Status status = node.status();
        if (status == null || !status.getDirectoryDenied() && !status.getDirectoryMoved()) {
            return Optional.empty();
        }
        return Optional.of(Step.of(
                        status.getDirectoryMoved()
                                ? "move the data directory of " + node.name()
                                        + " back to its old path, or mount it there again"
                                : "give " + node.name() + " access to its data directory"
                                        + " and all its parents (chmod, chown)")
                .thenRun("wait", "healthy"));
    }

    /**
     * Returns the steps for one node that has its data only in memory. They describe the mildest of
     * four remedies that applies.
     *
     * <p>First, if the data directory was only moved or made inaccessible, undo that. Second, if
     * the node cannot rewrite its files only because it has lost some old versions of keys, discard
     * those versions on all nodes ({@code kv compact}). Third, if the other voters have a quorum,
     * replace the node. Fourth, save a backup and, if the quorum is lost for good, restore the
     * whole cluster from it.
     */
    List<Step> of(NodeView node) {
        Optional<Step> cure = cure(node);
        if (cure.isPresent()) {
            return List.of(
                    cure.get(),
                    Step.note("The files are not lost. The node will resume"
                            + " automatically once it can access them."));
        }
        Status status = node.status();
        if (status != null && status.getRepairNeedsCompaction() && view.leaderNode() != null) {
            return List.of(
                    Step.of("compact the history, because " + node.name() + " has lost part of it:")
                            .command("kv", "compact", status.getCoordination().getRevision()));
        }
        String id = node.name();
        Step resume = Step.note(
                node.hasLostDirectory()
                        ? "If its files were only moved out of the directory, move them back."
                        : id + " keeps trying to rewrite its files until the cause is fixed.");
        NodeView leader = view.leaderNode();
        if (leader != null && !isQuorumLost() && new MemberAdvice(view).canChange()) {
            NodeView seed = view.usableVoters().stream().findFirst().orElse(leader);
            return List.of(
                    resume,
                    Step.manual(
                            ManualAction.START_EMPTY,
                            "stop " + id + " and start it on an empty directory with --join "
                                    + seed.address(),
                            id),
                    node.isVoter()
                            ? Step.note("and then:").command("member", "replace", id, id)
                            : Step.note("and then:").command("doctor"));
        }
        if (!isQuorumLost() || lostVoters().indexOf(id) != 0) {
            return List.of(BACKUP);
        }
        List<Step> steps = new ArrayList<>(List.of(BACKUP, resume));
        List<String> all = view.members().stream().map(NodeView::name).toList();
        if (view.voters().surplus(voter -> !voter.hasLostDirectory()) >= 0) {
            steps.add(Step.of("fix the cause on "
                            + Phrases.and(MemberLookup.voters(
                                    view,
                                    voter -> voter.isBeyondRepair() && !voter.hasLostDirectory())))
                    .thenRun("wait", "healthy"));
            steps.add(
                    Step.manual(ManualAction.STOP, "only if you cannot fix it: stop all nodes", all)
                            .otherwise());
        } else {
            steps.add(Step.manual(ManualAction.STOP, "stop all nodes", all));
        }
        Collections.addAll(
                steps,
                Step.of("on the host of " + id + ":")
                        .command(
                                "snapshot",
                                "restore",
                                FILE,
                                "--data-dir",
                                "DIR",
                                "--id",
                                id,
                                "--listen",
                                node.address()),
                Step.of("start " + id + ", then add the others as new, empty nodes"));
        return steps;
    }
}
