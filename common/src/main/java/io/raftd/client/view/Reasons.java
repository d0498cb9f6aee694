package io.raftd.client.view;

import io.raftd.client.Contact;
import io.raftd.client.view.NodeView.Membership;
import io.raftd.client.view.NodeView.Progress;
import io.raftd.client.view.Reason.Code;
import io.raftd.names.AlarmCode;
import io.raftd.names.MemberState;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Fitness;
import io.raftd.quorum.Margin;
import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects the reasons why a cluster, or a single node, is not healthy. */
final class Reasons {
    private final ClusterView view;
    private final List<Status> own;
    private final Replication replication;
    private final List<Reason> reasons = new ArrayList<>();

    /** {@code view} has no reasons yet, and {@code own} are the statuses from its cluster. */
    Reasons(ClusterView view, List<Status> own, long maxLag) {
        this.view = view;
        this.own = own;
        replication = new Replication(view, maxLag);
    }

    List<Reason> ofCluster(@Nullable Quorum quorum) {
        if (quorum == null) {
            add(
                    Code.NOT_FORMED,
                    null,
                    own.isEmpty()
                            ? "no reachable node belongs to a cluster yet"
                            : "no reachable node has a log that names the members");
        } else if (view.leader() != null) {
            checkWrites();
        } else if (quorum.isThere()) {
            add(Code.NO_LEADER, null, "enough voters are up, but they have not elected a leader");
        } else if (view.voters().surplus(node -> node.isBusy() || node.isUp()) >= 0
                && view.members().stream().anyMatch(NodeView::isBusy)) {
            add(Code.NO_LEADER, null, "enough voters are up, but those that answer know no leader");
        } else {
            add(
                    Code.NO_QUORUM,
                    null,
                    "no quorum" + (view.joint() ? " during a change of voters" : "") + ": "
                            + quorum.outage());
        }
        for (NodeView node : view.nodes()) {
            Status status = node.status();
            if (node.membership() != Membership.NONE) {
                check(node);
            } else if (status != null && node.isDamaged() && quorum == null) {
                add(Code.DAMAGED, node.id(), damaged(status));
            } else if (status != null && !status.getCluster().isEmpty() && !own.contains(status)) {
                add(
                        Code.OTHER_CLUSTER,
                        node.id(),
                        node.name() + " at " + node.address() + " "
                                + ClusterViewBuilder.otherCluster(status));
            }
        }
        checkLinks();
        List<Status> present = own.stream()
                .filter(status -> !view.removed()
                        .contains(new ClusterView.Removed(
                                status.getNode(),
                                String.valueOf(ClusterViewBuilder.text(status.getDisk())))))
                .toList();
        present.forEach(this::checkAlarms);
        reasons.addAll(StateSize.reasons(present));
        checkDigests();
        reasons.addAll(BackupAge.reasons(own));
        reasons.addAll(HistoryReach.reasons(own));
        return reasons;
    }

    /** A write needs space on the leader, and a quorum that stores it. */
    private void checkWrites() {
        Voters<NodeView> voters = view.voters();
        List<String> full = new ArrayList<>();
        Voters<NodeView> withSpace = voters;
        for (NodeView node : view.members()) {
            if (view.fitness(node) == Fitness.FILES_LOST && node.declinesEntries()) {
                full.add(node.name());
                withSpace = withSpace.with(node);
            } else if (view.fitness(node) == Fitness.FILES_LOST) {
                voters = voters.with(node);
                withSpace = withSpace.with(node);
            } else if (view.fitness(node) == Fitness.DISK_FULL) {
                withSpace = node.isUp() ? withSpace.with(node) : withSpace;
                if (view.alarms()
                        .contains(new ClusterView.Alarm(AlarmCode.NO_SPACE.word(), node.name()))) {
                    full.add(node.name());
                } else if (node.isUp()) {
                    // It still has the space that its log has set aside.
                    voters = voters.with(node);
                }
            }
        }
        if (full.contains(view.leader()) || !voters.canCommit() && withSpace.canCommit()) {
            add(
                    Code.WRITES_REFUSED,
                    null,
                    "writes are refused: full or unusable disk on " + Phrases.and(full));
        } else if (!voters.canCommit() && !canHandOver(voters)) {
            Margin margin = voters.margin();
            add(
                    Code.WRITES_STALLED,
                    null,
                    "writes stall: "
                            + (margin.working() < margin.needed()
                                    ? margin.working() + " of "
                                            + Phrases.count(margin.voters(), "voter")
                                            + " can store them, " + margin.needed() + " needed"
                                    : "the voters that work cannot elect a leader"));
        }
    }

    /** A leader whose disk stalls chooses a successor that can win, and gives it the whole log. */
    private boolean canHandOver(Voters<NodeView> voters) {
        NodeView leader = view.leaderNode();
        return leader != null
                && view.fitness(leader) == Fitness.DISK_STALLED
                && voters.current().stream().anyMatch(voters::canLead);
    }

    /** Names each broken pair once. A node that is cut off from the leader stands for its links. */
    private void checkLinks() {
        Set<Set<NodeView>> named = new HashSet<>();
        for (BrokenLink link : view.brokenLinks()) {
            if (link.from().isUp()
                    && link.to().isUp()
                    && named.add(Set.of(link.from(), link.to()))) {
                reasons.add(link.reason());
            }
        }
    }

    List<Reason> ofNode(Status status) {
        long maxLag = replication.maxLag() == ClusterView.LAG_BY_TIME
                ? ClusterView.DEFAULT_MAX_LAG
                : replication.maxLag();
        String node = status.getNode();
        // The node's own commit index ends with its log, however far the leader is ahead.
        long behind = Math.max(
                status.getOverdueEntries(), status.getCommitIndex() - status.getAppliedIndex());
        boolean overdue =
                status.getOverdueEntries() > 0 && replication.maxLag() == ClusterView.LAG_BY_TIME;
        if (MemberState.DAMAGED.is(status.getState())) {
            add(Code.NO_LEADER, node, node + " has no leader");
            add(Code.DAMAGED, node, damaged(status));
        } else if (view.clusterId() == null) {
            add(Code.NOT_FORMED, node, node + " does not belong to a cluster yet");
        } else if (status.getLeader().isEmpty()) {
            add(Code.NO_LEADER, node, node + " has no leader");
        } else if (overdue || behind > maxLag) {
            add(
                    Code.LAGGING,
                    node,
                    node + " still has to apply " + Phrases.count(behind, "entry", "entries"));
        }
        if (MemberState.REBUILDING.is(status.getState())) {
            add(Code.REBUILDING, node, rebuilding(node));
        }
        reasons.addAll(StateSize.reasons(own));
        checkBusy(status);
        checkLowDisk(status);
        own.forEach(this::checkAlarms);
        reasons.addAll(BackupAge.reasons(own));
        reasons.addAll(HistoryReach.reasons(own));
        return reasons;
    }

    private void checkAlarms(Status node) {
        NodeAlarm.raised(node).forEach(alarm -> reasons.add(alarm.reason()));
        AutopilotTask.alarms(node).forEach(reasons::add);
    }

    private void checkBusy(Status node) {
        if (node.getBusyMs() > 0) {
            add(
                    Code.BUSY,
                    node.getNode(),
                    node.getNode() + " is busy with entry " + (node.getAppliedIndex() + 1));
        }
    }

    private void checkLowDisk(Status node) {
        DiskHeadroom space = DiskHeadroom.of(node);
        if (space.isLow()) {
            reasons.add(space.reason(node.getNode()));
        }
    }

    private void check(NodeView node) {
        if (node.hasLostDirectory()) {
            // Its alarm explains all else.
            return;
        }
        Progress progress = node.progress();
        Status status = node.status();
        boolean joined = status != null && !status.getCluster().isEmpty();
        // The leader invites a new learner only once its addition is committed.
        boolean uninvited = !joined && !node.isVoter() && !view.hasCommittedMembers();
        if (node.isBusy()) {
            add(
                    Code.UNREACHABLE,
                    node.id(),
                    node.name() + " is up, but too busy to give its status: "
                            + node.advice().problem());
        } else if (node.isRefused()) {
            add(Code.UNREACHABLE, node.id(), node.advice().problem());
        } else if (node.witness() != null) {
            add(
                    Code.UNREACHABLE,
                    node.id(),
                    node.name() + " is up according to " + node.witness()
                            + ", but this machine cannot reach it: " + node.error());
        } else if (!node.isReachable()) {
            // The advice in a node's refusal is shown apart, unless that is about credentials.
            String error = String.valueOf(node.error());
            boolean denied = node.contact().obstacle() == Contact.Obstacle.DENIAL;
            add(
                    Code.UNREACHABLE,
                    node.id(),
                    node.name() + " is unreachable: "
                            + (denied ? error : node.advice().problem()));
        } else if (status != null && node.isDamaged()) {
            add(Code.DAMAGED, node.id(), damaged(status));
        } else if (progress != null && !progress.reachable() && !uninvited) {
            String hint = status != null && joined ? status.getHint() : "";
            add(
                    Code.CUT_OFF,
                    node.id(),
                    node.name() + " is cut off from the leader"
                            + (hint.isEmpty() ? "" : ": " + hint));
        } else if (isFed() && replication.fitness(node) == Fitness.STALLED) {
            add(
                    Code.STALLED,
                    node.id(),
                    node.name() + " answers the leader, but has stored no entry for "
                            + Phrases.duration(view.pace(node).getStalledMs()));
        } else if (isFed() && node.isVoter() && replication.fitness(node) == Fitness.LAGGING) {
            add(Code.LAGGING, node.id(), node.name() + replication.lag(node));
        }
        if (status != null && !joined) {
            checkAlarms(status);
        }
        if (node.isRebuilding()) {
            add(Code.REBUILDING, node.id(), rebuilding(node.name()));
        }
        if (node.status() != null) {
            checkBusy(node.status());
            checkLowDisk(node.status());
        }
    }

    /**
     * A leader whose disk has stalled cannot read what a follower lacks, so that one is not to
     * blame.
     */
    private boolean isFed() {
        NodeView leader = view.leaderNode();
        return leader == null || view.fitness(leader) != Fitness.DISK_STALLED;
    }

    private static String damaged(Status node) {
        return node.getNode() + " is damaged: " + node.getDamage();
    }

    private static String rebuilding(String node) {
        return node + " is rebuilding its log and cannot vote until it has caught up";
    }

    /** Names each replica whose state digest differs from the most common one for its index. */
    private void checkDigests() {
        Map<Long, Map<Long, List<String>>> nodes = new TreeMap<>();
        for (Status status : own) {
            StateDigests.of(status)
                    .forEach((index, digest) -> nodes.computeIfAbsent(
                                    index, each -> new LinkedHashMap<>())
                            .computeIfAbsent(digest, each -> new ArrayList<>())
                            .add(status.getNode()));
        }
        // The index that most replicas share shows best which of them is wrong.
        nodes.entrySet().stream()
                .filter(at -> at.getValue().size() > 1)
                .max(Comparator.comparingInt(at ->
                        at.getValue().values().stream().mapToInt(List::size).sum()))
                .ifPresent(at ->
                        addDissenters(at.getKey(), new ArrayList<>(at.getValue().values())));
    }

    private void addDissenters(long index, List<List<String>> groups) {
        groups.sort(Comparator.comparingInt(group -> -group.size()));
        String usual = groups.get(0).get(0);
        groups.stream()
                .skip(1)
                .flatMap(List::stream)
                .forEach(node -> add(
                        Code.DIVERGED,
                        node,
                        usual + " and " + node + " have different data at index " + index));
    }

    private void add(Code code, @Nullable String node, String message) {
        reasons.add(new Reason(code, node, message));
    }
}
