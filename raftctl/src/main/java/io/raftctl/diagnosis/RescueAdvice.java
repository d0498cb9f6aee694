package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Deed;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses what an operator should do about running nodes that have lost their files and cannot
 * rewrite them, for example because the data directory was deleted. Such a node has its data only
 * in memory, and loses it when it stops. So the advice stops it only if the other voters still have
 * a quorum, or after a backup has been saved.
 *
 * @param view the statuses that the nodes gave in one poll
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
     * Returns whether too few voters still have their files for a quorum. Voters that are down
     * count as still having their files, and so do those whose directory was only moved or made
     * inaccessible.
     */
    private boolean isQuorumLost() {
        return view.voters()
                        .surplus(node -> !node.isBeyondRepair() || cure(node).isPresent())
                < 0;
    }

    /**
     * Adapts the usual advice for a cluster that takes no writes. If a voter has its data only in
     * memory, a backup comes first, or replaces the advice if the quorum is lost for good. If
     * directories were only moved or made inaccessible, the advice is to undo that.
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
     * Returns the step that gives a node its directory back, if it was only moved or made
     * inaccessible.
     */
    private static Optional<Step> cure(NodeView node) {
        Status status = node.status();
        if (status == null || !status.getDirectoryDenied() && !status.getDirectoryMoved()) {
            return Optional.empty();
        }
        return Optional.of(Step.of(
                        status.getDirectoryMoved()
                                ? "move or mount the data directory of " + node.name() + " back"
                                : "give " + node.name() + " access to its data directory"
                                        + " and all its parents (chmod, chown)")
                .thenRun("wait", "healthy"));
    }

    /**
     * Returns the advice for one node that has its data only in memory, choosing the mildest remedy
     * that works: get the directory back, drop the history of changes to keys if only a lost part
     * of that blocks the repair, replace the node, or restore the whole cluster from a backup.
     */
    List<Step> of(NodeView node) {
        Optional<Step> cure = cure(node);
        if (cure.isPresent()) {
            return List.of(
                    cure.get(),
                    Step.note("Its files are not lost, and it then goes on by itself."));
        }
        Status status = node.status();
        if (status != null && status.getRepairNeedsCompaction() && view.leaderNode() != null) {
            return List.of(
                    Step.of("drop the history, of which " + node.name() + " has lost a part:")
                            .command("kv", "compact", status.getCoordination().getRevision()));
        }
        String id = node.name();
        Step resume = Step.note(
                node.hasLostDirectory()
                        ? "If its files were only moved out of the directory, put them in again."
                        : id + " keeps trying, and succeeds once that cause is gone.");
        NodeView leader = view.leaderNode();
        if (leader != null && !isQuorumLost() && new MemberAdvice(view).canChange()) {
            NodeView seed = view.usableVoters().stream().findFirst().orElse(leader);
            return List.of(
                    resume,
                    Step.deed(
                            Deed.START_EMPTY,
                            "stop " + id + " and start it empty, with --join " + seed.address(),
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
            steps.add(Step.of("remove that cause on "
                            + Phrases.and(MemberLookup.voters(
                                    view,
                                    voter -> voter.isBeyondRepair() && !voter.hasLostDirectory())))
                    .thenRun("wait", "healthy"));
            steps.add(Step.deed(Deed.STOP, "only if you cannot: stop all nodes", all)
                    .otherwise());
        } else {
            steps.add(Step.deed(Deed.STOP, "stop all nodes", all));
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
                Step.of("start " + id + ", and add the others with empty directories"));
        return steps;
    }
}
