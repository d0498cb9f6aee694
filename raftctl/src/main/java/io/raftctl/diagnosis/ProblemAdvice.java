package io.raftctl.diagnosis;

import io.raftctl.output.Tone;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeAlarm;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Reason;
import io.raftd.names.MemberState;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Fitness;
import io.raftd.text.Deed;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the steps for one reason. {@link FindingCode} says which method applies. */
record ProblemAdvice(Findings reader, ClusterView view, Reason reason) {
    /**
     * A node that has been silent for less than this time may just be restarting, so the advice
     * does not yet suggest replacing it.
     */
    private static final long RESTART_MS = 60_000;

    /** About how much of the state a lease takes. */
    private static final long LEASE_BYTES = 192;

    private String id() {
        return String.valueOf(reason.node());
    }

    private List<Step> forNode(Function<NodeView, List<Step>> steps) {
        NodeView node = MemberLookup.subject(view, reason);
        return node == null ? List.of() : steps.apply(node);
    }

    List<Step> alarm() {
        return alarmOr(List.of());
    }

    private List<Step> alarmOr(List<Step> otherwise) {
        NodeAlarm alarm = NodeAlarm.behind(reason, view);
        return alarm == null ? otherwise : alarm.steps();
    }

    List<Step> noLeader() {
        return new RescueAdvice(view).before(members().noLeader());
    }

    List<Step> writesRefused() {
        return new RescueAdvice(view).before(freeSpace());
    }

    List<Step> notServing() {
        return List.of(Step.run("elections", "history", "--since", "10m"));
    }

    List<Step> busy() {
        NodeView node = MemberLookup.subject(view, reason);
        Status status = node == null ? null : node.status();
        if (status == null || status.getBusyMs() == 0) {
            return List.of(Step.run("clients"));
        }
        String entry = String.valueOf(status.getAppliedIndex() + 1);
        // The entry may keep the disk busy too.
        return List.of(Step.run(
                "log", "show", "--node", id(), "--from", entry, "--to", entry, "--timeout", "1m"));
    }

    List<Step> askDoctor() {
        return List.of(Step.run("doctor"));
    }

    List<Step> behind() {
        return members().behind(id());
    }

    List<Step> damaged() {
        return members().damaged(id());
    }

    List<Step> keepsFailing() {
        return List.of(Step.deed(
                Deed.MEND_DISK,
                "check the disk of " + id() + ", and that its data directory outlasts a restart",
                id()));
    }

    List<Step> lostData() {
        return forNode(node -> node.isBeyondRepair() && view.quorum() != null
                ? new RescueAdvice(view).of(node)
                : alarm());
    }

    List<Step> diverged() {
        return alarmOr(List.of(Step.run("log", "compare")));
    }

    List<Step> backupOverdue() {
        return List.of(
                Step.of("find the cause: systemctl status raftd-backup.timer raftd-backup"),
                Step.note("to make a backup now:").command("snapshot", "save", "backups/"));
    }

    List<Step> historyShort() {
        return List.of(
                Step.of("give all nodes more free disk space"),
                Step.note("below feature level 4, the heap limits it too:")
                        .command("feature-level", "raise"));
    }

    List<Step> otherCluster() {
        return List.of(
                Step.of("remove its address from your endpoints; stop it only if it is yours"));
    }

    List<Step> notFormed() {
        if (view.has(Reason.Code.DAMAGED) || view.clusterId() != null) {
            return List.of(
                    Step.of("start the other members, or add their addresses with -e")
                            .thenRun("wait", "leader"),
                    Step.deed(Deed.RECOVER, "only if their logs are lost for good:")
                            .command("recover", "--help")
                            .otherwise());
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
        steps.add(Step.note("It waits to be added. CLUSTER is the address of any member."));
        for (NodeView node : waiting) {
            steps.add(Step.run("-e", "CLUSTER", "member", "add", node.name(), node.address()));
        }
        return steps;
    }

    private MemberAdvice members() {
        return new MemberAdvice(view);
    }

    List<Step> unreachable() {
        return forNode(node -> {
            Long silent = reader.silentMs().apply(node);
            return members().unreachable(node, silent == null || silent >= RESTART_MS);
        });
    }

    List<Step> stalled() {
        return forNode(this::unstall);
    }

    /** Returns a check of the node's disk if the entries have arrived, or else of its link. */
    private List<Step> unstall(NodeView node) {
        String id = node.name();
        Step check = MemberLookup.hasUnstoredEntries(node)
                ? Step.deed(Deed.MEND_DISK, "check the disk of " + id, id)
                : members().linkToLeader("check its link to the leader", id);
        return List.of(check.thenRun("wait", "caught-up=" + id));
    }

    List<Step> cutOff() {
        return forNode(
                node -> Objects.requireNonNullElse(members().ifMoved(node), reconnect(node)));
    }

    private List<Step> reconnect(NodeView node) {
        Status status = node.status();
        if (status != null
                && status.getLeader().equals(view.leader())
                && status.getProblemsCount() == 0
                && status.getRoundTripsCount() > 0
                && status.getFaults().getLinksCount() == 0
                && node.progress() != null
                && node.progress().lastContactMs() == null) {
            // It hears a new leader and is connected to it, but must store the term before it
            // answers.
            return List.of(
                    Step.deed(Deed.MEND_DISK, "check the disk of " + node.name(), node.name())
                            .thenRun("wait", "caught-up=" + node.name()));
        }
        Step link = members()
                .linkToLeader(
                        "check the network between " + node.name() + " and " + view.leader(),
                        node.name());
        if (status != null && status.getCluster().isEmpty()) {
            // It answers only once it has created its log, and reports no disk space before that.
            return List.of(
                    link,
                    Step.deed(Deed.FREE_DISK, "check that its disk has free space", node.name()));
        }
        return List.of(
                link,
                Step.run("-e", node.address(), "health", "--local"),
                Step.note("before you stop another voter:").command("member", "can-stop", "ID"));
    }

    /** Returns whether leases without keys take at least a quarter of the state. */
    private static boolean hasLeakedLeases(NodeView node) {
        Status status = node.status();
        if (status == null) {
            return false;
        }
        long withoutKeys =
                status.getCoordination().getLeases() - status.getCoordination().getKeys();
        return withoutKeys * LEASE_BYTES > status.getStateSize() / 4;
    }

    List<Step> stateSize() {
        return alarmOr(makeRoom(MemberLookup.subject(view, reason)));
    }

    private List<Step> makeRoom(@Nullable NodeView node) {
        if (node == null && view.members().stream().anyMatch(ProblemAdvice::hasLeakedLeases)) {
            return List.of(
                    Step.note(
                            "Leases without keys take much of it. A program may be leaking them."),
                    Step.run("leases"),
                    Step.note("if no program needs them:").command("leases", "revoke", "--empty"));
        }
        List<String> smallest = view.members().stream()
                .flatMap(member -> Stream.ofNullable(member.status()))
                .min(Comparator.comparingLong(Status::getStateLimit))
                .map(Status::getStateLimitedBy)
                .filter(id -> !id.isEmpty())
                .stream()
                .toList();
        return node == null
                ? List.of(Step.deed(
                        Deed.ADD_MEMORY,
                        "delete keys, or give "
                                + (smallest.isEmpty() ? "all nodes" : smallest.get(0))
                                + " more heap or a larger --max-state",
                        smallest.isEmpty()
                                ? view.members().stream().map(NodeView::name).toList()
                                : smallest))
                : List.of(
                        Step.note("A snapshot or a restore may need that copy."),
                        Step.deed(
                                Deed.ADD_MEMORY,
                                "restart " + node.name() + " with a larger -Xmx in RAFTD_JAVA_OPTS",
                                node.name()));
    }

    List<Step> lowDisk() {
        return forNode(this::freeDisk);
    }

    private List<Step> freeDisk(NodeView node) {
        String free = "free space on " + MemberLookup.host(node);
        if (!node.equals(view.leaderNode())) {
            return List.of(Step.deed(Deed.FREE_DISK, free, node.name()));
        }
        String risk = "It is the leader: when its disk is full, ";
        String successor = successor();
        if (successor == null) {
            return List.of(
                    Step.note(risk + "writes fail."), Step.deed(Deed.FREE_DISK, free, node.name()));
        }
        risk += "writes fail until it hands over.";
        return reader.hasKeys()
                ? List.of(
                        Step.note(risk),
                        Step.of("press T to hand leadership to " + successor + ", then " + free))
                : List.of(
                        Step.note(risk),
                        Step.run("leader", "transfer", successor),
                        Step.deed(Deed.FREE_DISK, free, node.name()));
    }

    /**
     * Returns the problem-free voter that has the smallest lag, or null if there is no such voter.
     */
    private @Nullable String successor() {
        return view.usableVoters().stream()
                .filter(node -> NodeStateText.tone(view, node) == Tone.PLAIN
                        && view.voters().canLead(node))
                .sorted(Comparator.comparing(NodeView::name))
                .min(Comparator.comparingLong(node ->
                        Objects.requireNonNullElse(NodeStateText.lag(node), Long.MAX_VALUE)))
                .map(NodeView::name)
                .orElse(null);
    }

    private List<Step> freeSpace() {
        List<String> full =
                MemberLookup.voters(view, voter -> view.fitness(voter) == Fitness.DISK_FULL);
        return full.isEmpty()
                ? List.of()
                : List.of(Step.deed(Deed.FREE_DISK, "free disk space there", full)
                        .thenRun("wait", "healthy"));
    }
}
