package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.names.MemberState;
import io.raftd.protocol.status.DiskHeadroom;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Fitness;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what an operator should do about problems with disks, memory and connections between
 * nodes, and about a cluster that has not formed yet. The advice is a list of steps. Each step is
 * one line of text, which may end in a raftctl command.
 *
 * @param view the status that each node gave when raftctl last asked
 * @param hasKeys whether the advice is for the interactive dashboard, and so may tell the user to
 *     press a key
 */
record ProblemAdvice(ClusterView view, boolean hasKeys) {
    /**
     * The approximate memory that one lease takes in the state machine. A lease is a timer to which
     * clients attach keys, so that the keys are deleted when it expires.
     */
    private static final long LEASE_BYTES = 192;

    private MemberAdvice members() {
        return new MemberAdvice(view);
    }

    /**
     * Returns the steps for the case that nodes answer, but none of them knows a cluster's members.
     * Depending on the state of those nodes, the advice is to start the other members, to start the
     * other founders of a new cluster, to free disk space, or to add the nodes to a cluster.
     */
    List<Step> form() {
        if (view.nodes().stream().anyMatch(NodeView::isDamaged) || view.clusterId() != null) {
            return List.of(
                    Step.of("start the other members, or add their addresses with -e")
                            .thenRun("wait", "leader"),
                    Step.manual(ManualAction.RECOVER, "only if their logs are lost for good:")
                            .command("recover", "--help")
                            .otherwise());
        }
        List<String> full = view.nodes().stream()
                .filter(node -> node.status() != null && JoinerView.hasFullDisk(node.status()))
                .map(NodeView::name)
                .toList();
        if (!full.isEmpty()) {
            return List.of(Step.manual(
                            ManualAction.FREE_DISK, "free disk space on " + Phrases.and(full), full)
                    .thenRun("wait", "leader"));
        }
        List<NodeView> waiting = view.nodes().stream()
                .filter(node -> node.status() != null
                        && MemberState.WAITING.is(node.status().getState()))
                .toList();
        if (waiting.isEmpty()) {
            return List.of(
                    Step.of("start every node of the --bootstrap list").thenRun("wait", "leader"));
        }
        List<Step> steps = new ArrayList<>();
        steps.add(Step.note("To add a waiting node, replace CLUSTER with a member's address."));
        for (NodeView node : waiting) {
            steps.add(Step.run("-e", "CLUSTER", "member", "add", node.name(), node.address()));
        }
        return steps;
    }

    /**
     * Returns the steps for a member that answers the leader but acknowledges no new entries. If
     * the entries have reached the member, the advice is to check its disk. Otherwise it is to
     * check the member's connection to the leader.
     */
    List<Step> unstall(NodeView node) {
        String id = node.name();
        Step check = MemberLookup.hasUnstoredEntries(node)
                ? Step.manual(ManualAction.MEND_DISK, "check the disk of " + id, id)
                : members().linkToLeader("check its link to the leader", id);
        return List.of(check.thenRun("wait", "caught-up=" + id));
    }

    /** Advises on a member that answers raftctl, although the leader does not hear from it. */
    List<Step> reconnect(NodeView node) {
        Status status = node.status();
        if (status != null
                && status.getLeader().equals(view.leader())
                && status.getBrokenLinksCount() == 0
                && status.getRoundTripsCount() > 0
                && status.getFaults().getLinksCount() == 0
                && node.progress() != null
                && node.progress().lastContactMs() == null) {
            // The node knows the current leader and its connections work, but it has not answered
            // that leader once. A node must write the leader's term to disk before it may answer,
            // so suspect its disk.
            return List.of(Step.manual(
                            ManualAction.MEND_DISK, "check the disk of " + node.name(), node.name())
                    .thenRun("wait", "caught-up=" + node.name()));
        }
        Step link = members()
                .linkToLeader(
                        "check the network between " + node.name() + " and " + view.leader(),
                        node.name());
        if (status != null && status.getCluster().isEmpty()) {
            // The node has just been added, and answers the leader only after it has created its
            // log. A full disk would prevent that. raftctl cannot rule out a full disk, because a
            // node does not report its free space before it has joined.
            return List.of(
                    link,
                    Step.manual(
                            ManualAction.FREE_DISK,
                            "check that its disk has free space",
                            node.name()));
        }
        return List.of(
                link,
                Step.run("-e", node.address(), "health", "--local"),
                Step.note("before you stop another voter:").command("member", "can-stop", "ID"));
    }

    /**
     * Returns whether leases without any attached key take more than a quarter of the node's state
     * machine data, which suggests that a client leaks them. The status has only the total numbers
     * of leases and keys. A key has at most one lease, so the difference of the two is a lower
     * bound for the number of leases without keys.
     */
    private static boolean hasLeakedLeases(NodeView node) {
        Status status = node.status();
        if (status == null) {
            return false;
        }
        long withoutKeys =
                status.getCoordination().getLeases() - status.getCoordination().getKeys();
        return withoutKeys * LEASE_BYTES > status.getStateSize() / 4;
    }

    /**
     * Returns the steps for a lack of memory.
     *
     * @param node the node whose heap could not hold a second copy of the state machine's data, or
     *     null if the problem is instead that this data is near the maximum size that the cluster
     *     allows
     */
    List<Step> makeSpace(@Nullable NodeView node) {
        if (node == null && view.members().stream().anyMatch(ProblemAdvice::hasLeakedLeases)) {
            return List.of(
                    Step.note("Leases without keys use much of the space. A program may be"
                            + " leaking them."),
                    Step.run("leases"),
                    Step.note("if no program needs them:").command("leases", "revoke", "--empty"));
        }
        Status lowest = view.members().stream()
                .flatMap(member -> Stream.ofNullable(member.status()))
                .min(Comparator.comparingLong(Status::getStateLimit))
                .orElse(Status.getDefaultInstance());
        String limiting = lowest.getStateLimitedBy();
        if (node == null && lowest.getStateLimitedByDisk()) {
            return List.of(Step.manual(
                    ManualAction.FREE_DISK,
                    "delete keys, or give " + limiting + " more disk space",
                    limiting));
        }
        List<String> smallest = limiting.isEmpty() ? List.of() : List.of(limiting);
        return node == null
                ? List.of(Step.manual(
                        ManualAction.ADD_MEMORY,
                        "delete keys, or give "
                                + (smallest.isEmpty() ? "all nodes" : smallest.getFirst())
                                + " more heap or a larger --max-state",
                        smallest.isEmpty()
                                ? view.members().stream().map(NodeView::name).toList()
                                : smallest))
                : List.of(
                        Step.note("A snapshot or a restore may need a second copy."),
                        Step.manual(
                                ManualAction.ADD_MEMORY,
                                "restart " + node.name() + " with a larger -Xmx in RAFTD_JAVA_OPTS",
                                node.name()));
    }

    /**
     * Returns the steps for a node whose disk is nearly full. The advice is to free space. If the
     * node is the leader and a healthy voter could take over, the advice is to transfer leadership
     * first.
     */
    List<Step> freeDisk(NodeView node) {
        String free = "free space on " + MemberLookup.host(node);
        if (!node.equals(view.leaderNode())) {
            return List.of(Step.manual(ManualAction.FREE_DISK, free, node.name()));
        }
        String risk = "It is the leader, so a full disk ";
        String successor = successor();
        if (successor == null) {
            return List.of(
                    Step.note(risk + "would stop writes."),
                    Step.manual(ManualAction.FREE_DISK, free, node.name()));
        }
        risk += "stops writes until the leader changes.";
        return hasKeys
                ? List.of(
                        Step.note(risk),
                        Step.of("press T to transfer leadership to " + successor + ", then "
                                + free))
                : List.of(
                        Step.note(risk),
                        Step.run("leader", "transfer", successor),
                        Step.manual(ManualAction.FREE_DISK, free, node.name()));
    }

    /**
     * Returns the voter to hand leadership to: the one with the least lag among those that have no
     * problem. Returns null if there is none.
     */
    private @Nullable String successor() {
        return view.usableVoters().stream()
                .filter(node -> node.status() != null
                        && node.status().getAlarmsCount() == 0
                        && node.status().getBusyMs() == 0
                        && !DiskHeadroom.of(node.status()).isLow()
                        && view.voters().canLead(node))
                .sorted(Comparator.comparing(NodeView::name))
                .min(Comparator.comparingLong(node ->
                        Objects.requireNonNullElse(NodeStateText.lag(node), Long.MAX_VALUE)))
                .map(NodeView::name)
                .orElse(null);
    }

    /** Advises on voters whose disks are already full, so that writes are refused. */
    List<Step> freeSpace() {
        List<String> full =
                MemberLookup.voters(view, voter -> view.fitness(voter) == Fitness.DISK_FULL);
        return full.isEmpty()
                ? List.of()
                : List.of(Step.manual(ManualAction.FREE_DISK, "free up disk space", full)
                        .thenRun("wait", "healthy"));
    }
}
