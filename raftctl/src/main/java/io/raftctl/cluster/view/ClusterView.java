package io.raftctl.cluster.view;

import io.raftctl.cluster.timeline.CollectedEvents;
import io.raftd.names.AlarmCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.status.Lag;
import io.raftd.protocol.status.StateSize;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.quorum.Fitness;
import io.raftd.quorum.Margin;
import io.raftd.quorum.Voters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster, derived from one status poll of its nodes.
 *
 * @param leader the node that a quorum of voters reports as the leader, or null
 * @param term the leader's term. If there is no leader, this is the highest reported term. If no
 *     member answered, it is null.
 * @param lease the settings of the read lease, or null if the leader contacts a quorum for every
 *     linearizable read
 * @param quorum the number of voters and of reachable voters, or null if no configuration is known
 * @param nodes the members in configuration order, followed by other nodes that answered
 * @param removed the replicas removed from the cluster, oldest first
 * @param maxLag the number of entries by which a voter may lag, or {@link #LAG_BY_TIME}
 * @param alone whether this is the view of a single node, which ignores the other members
 * @param memo a new one for each view
 */
public record ClusterView(
        @Nullable UUID clusterId,
        Probes probes,
        @Nullable String leader,
        @Nullable Long term,
        @Nullable Long configIndex,
        boolean joint,
        @Nullable Lease lease,
        @Nullable Long commitIndex,
        List<Alarm> alarms,
        @Nullable Quorum quorum,
        List<NodeView> nodes,
        List<Removed> removed,
        long maxLag,
        boolean alone,
        Memo memo) {
    /**
     * As a limit on the lag, this asks only that a voter keeps up in time. If the leader does not
     * measure that, the limit is {@link #DEFAULT_MAX_LAG} entries.
     */
    public static final long LAG_BY_TIME = -1;

    public static final long DEFAULT_MAX_LAG = Lag.MAX_ENTRIES;

    /** A permanently removed replica, identified by its node id and disk id. */
    public record Removed(String id, String diskId) {}

    /** A problem that a node reports and that needs an operator's attention. */
    public record Alarm(String code, String node) {}

    /**
     * What other requests have shown that no status shows.
     *
     * @param readError why a linearizable read has failed, or null
     * @param readBusy whether the leader only had no time for that read
     * @param conflict how the data of the nodes conflicts, or null
     * @param past the earlier polls and the event journals, if the command has any
     */
    public record Probes(
            @Nullable String readError,
            boolean readBusy,
            @Nullable String conflict,
            Past past) {
        public static final Probes NONE = new Probes(null, false, null, Past.UNKNOWN);
    }

    /**
     * The answers that a view has computed, because a diagnosis asks for them many times. They are
     * immutable, so threads that race only compute them twice. They play no part in equality.
     */
    public static final class Memo {
        private @Nullable Availability availability;
        private @Nullable Voters<NodeView> voters;

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Memo;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    public ClusterView {
        alarms = List.copyOf(alarms);
        nodes = List.copyOf(nodes);
        removed = List.copyOf(removed);
    }

    /**
     * Builds a view from the nodes' answers. If the nodes belong to different clusters, the view
     * shows the cluster that has the most answering nodes.
     *
     * @param maxLag the number of entries by which a voter may lag in a healthy cluster, or
     *     {@link #LAG_BY_TIME}
     */
    public static ClusterView of(List<ProbeResult> probeResults, long maxLag) {
        return of(null, probeResults, maxLag);
    }

    /**
     * Builds a view of the given cluster. If {@code cluster} is null or none of its nodes answered,
     * the view shows the cluster that has the most answering nodes.
     */
    public static ClusterView of(
            @Nullable UUID cluster, List<ProbeResult> probeResults, long maxLag) {
        return new ClusterViewBuilder(cluster, probeResults, maxLag).view();
    }

    /** Builds a view from the status of a single node. */
    public static ClusterView ofNode(ProbeResult probeResult, long maxLag) {
        return ClusterViewBuilder.alone(probeResult, maxLag);
    }

    /** Returns the size of the cluster's state, or null if no member reports a limit. */
    public @Nullable StateSize stateSize() {
        return StateSize.of(members().stream()
                .map(NodeView::status)
                .flatMap(Stream::ofNullable)
                .toList());
    }

    public Availability availability() {
        Availability known = memo.availability;
        if (known == null) {
            known = Availability.of(this);
            memo.availability = known;
        }
        return known;
    }

    /** Returns whether the statuses or a failed read show that requests fail. */
    public boolean isUnavailable() {
        return availability() != Availability.AVAILABLE
                || probes.readError != null && !probes.readBusy;
    }

    /**
     * Returns how many of the voters that {@link #quorum} counts are {@linkplain NodeView#isUp up}.
     */
    public int votersUp() {
        return (int) voters().weaker(NodeView::isReachable).stream()
                .filter(NodeView::isUp)
                .count();
    }

    public ClusterView withFailedRead(String error, boolean busy) {
        return with(new Probes(error, busy, probes.conflict, past()), quorum);
    }

    public ClusterView withConflict(String conflict) {
        return with(new Probes(probes.readError, probes.readBusy, conflict, past()), quorum);
    }

    public Past past() {
        return probes.past;
    }

    /** Returns this view as the successor of one that was polled {@code elapsedMs} earlier. */
    public ClusterView after(ClusterView previous, long elapsedMs) {
        return with(past().after(previous, elapsedMs));
    }

    public ClusterView withJournals(CollectedEvents journals) {
        return with(new Past(past().polls(), journals));
    }

    public ClusterView with(Past past) {
        return with(new Probes(probes.readError, probes.readBusy, probes.conflict, past), quorum);
    }

    ClusterView with(Probes more, @Nullable Quorum counted) {
        return new ClusterView(
                clusterId,
                more,
                leader,
                term,
                configIndex,
                joint,
                lease,
                commitIndex,
                alarms,
                counted,
                nodes,
                removed,
                maxLag,
                alone,
                new Memo());
    }

    /** Returns whether any node answered. */
    public boolean isAnswered() {
        return nodes.stream().anyMatch(NodeView::isReachable);
    }

    public List<NodeView> members() {
        return nodes.stream()
                .filter(node -> node.membership() != NodeView.Membership.NONE)
                .toList();
    }

    /**
     * Returns the member with this name (see {@link NodeView#isCalled}), or null. Two members can
     * share a name while a learner replaces a voter that lost its disk. In that case, returns the
     * reachable member. If both or neither are reachable, returns the voter.
     */
    public @Nullable NodeView member(String name) {
        NodeView found = null;
        for (NodeView node : allCalled(name)) {
            if (found == null || !found.isReachable() && node.isReachable()) {
                found = node;
            }
        }
        return found;
    }

    /** Returns all members with this name, voters first. */
    public List<NodeView> allCalled(String name) {
        return members().stream().filter(node -> node.isCalled(name)).toList();
    }

    /** Returns the nodes that have connected to a member, and wait to be added to the cluster. */
    public List<Joiner> joiners() {
        Set<String> known = new HashSet<>();
        members().forEach(member -> known.add(member.diskId()));
        removed.forEach(gone -> known.add(gone.diskId()));
        return members().stream()
                .flatMap(member -> Stream.ofNullable(member.status()))
                .flatMap(status -> status.getJoinersList().stream())
                .filter(joiner -> joiner.getDisk().size() == Uuids.BYTES
                        && !known.contains(Uuids.uuid(joiner.getDisk()).toString()))
                .distinct()
                .sorted(Comparator.comparing(Joiner::getNode))
                .toList();
    }

    /** Returns what the leader's autopilot does, or why it waits. */
    public List<AutopilotTask> autopilotTasks() {
        NodeView node = leaderNode();
        return node == null || node.status() == null ? List.of() : AutopilotTask.of(node.status());
    }

    /** Returns the ids of the members that answered, by their version of raftd. */
    public SortedMap<String, List<String>> versions() {
        SortedMap<String, List<String>> versions = new TreeMap<>();
        for (NodeView member : members()) {
            if (member.status() != null) {
                versions.computeIfAbsent(member.status().getVersion(), _ -> new ArrayList<>())
                        .add(member.name());
            }
        }
        return versions;
    }

    /** Returns the leader if it answered, otherwise null. */
    public @Nullable NodeView leaderNode() {
        NodeView node = leader == null ? null : member(leader);
        return node != null && node.isReachable() ? node : null;
    }

    /**
     * Returns whether the leader's disk has stalled, so that it cannot read what a follower lacks.
     */
    public boolean isLeaderStalled() {
        NodeView node = leaderNode();
        return node != null && fitness(node) == Fitness.DISK_STALLED;
    }

    /** Returns the members that refuse entries, because their disk is full or unusable. */
    public List<NodeView> refusingMembers() {
        return members().stream()
                .filter(node -> switch (fitness(node)) {
                    case FILES_LOST -> node.declinesEntries();
                    case DISK_FULL ->
                        alarms.contains(new Alarm(AlarmCode.NO_SPACE.word(), node.name()));
                    default -> false;
                })
                .toList();
    }

    /**
     * Returns the voters, of which those count that store entries now. Unlike {@link #voters}, that
     * includes one that rewrites lost files, or that still has the space that its log has set
     * aside.
     */
    public Voters<NodeView> storingVoters() {
        Voters<NodeView> voters = voters();
        List<NodeView> refusing = refusingMembers();
        for (NodeView node : members()) {
            Fitness fitness = fitness(node);
            if ((fitness == Fitness.FILES_LOST || fitness == Fitness.DISK_FULL && node.isUp())
                    && !refusing.contains(node)) {
                voters = voters.with(node);
            }
        }
        return voters;
    }

    /**
     * Says how far a member lags if that exceeds {@link #maxLag} and it has no other fault, or
     * null.
     */
    public @Nullable String lag(NodeView member) {
        ReplicationHealth replication = new ReplicationHealth(this, maxLag);
        return replication.fitness(member) == Fitness.LAGGING ? replication.lag(member) : null;
    }

    /** Returns {@link #maxLag} as a number of entries. */
    public long maxLagEntries() {
        return maxLag == LAG_BY_TIME ? DEFAULT_MAX_LAG : maxLag;
    }

    /** Returns whether the leader takes seconds to apply an entry, so that requests wait. */
    public boolean isLeaderBusy() {
        NodeView node = leaderNode();
        return node != null && node.status() != null && node.status().getBusyMs() > 0;
    }

    /**
     * Returns the quorum that would remain if the given node stopped. A voter counts as reachable
     * only if it is fit, and lags by at most {@code maxLag}. If those could not commit, for example
     * because they do not reach each other, the quorum is not there.
     */
    public Quorum without(NodeView stopped, long maxLag) {
        Voters<NodeView> left = new ReplicationHealth(this, maxLag).voters().without(stopped);
        for (NodeView node : members()) {
            left = node.isReachable() && node.progress() != null ? left : left.without(node);
        }
        Margin margin = left.margin();
        return new Quorum(
                margin.voters(),
                left.canCommit()
                        ? margin.working()
                        : Math.min(margin.working(), margin.needed() - 1));
    }

    /**
     * Returns a number N such that the cluster accepts writes after any N more voters have failed.
     * Unlike {@link Quorum#canLose}, this counts only the {@link #usableVoters}, and their links.
     */
    public int canLose() {
        return quorum == null || isUnavailable() ? 0 : voters().canLose();
    }

    /** Returns the voters that are {@link Fitness#FIT}. */
    public List<NodeView> usableVoters() {
        return nodes.stream()
                .filter(node -> node.isVoter() && fitness(node) == Fitness.FIT)
                .toList();
    }

    public Fitness fitness(NodeView member) {
        return new ReplicationHealth(this, LAG_BY_TIME).fitness(member);
    }

    /** Returns the voters, for the rule that decides whether they can commit. */
    public Voters<NodeView> voters() {
        Voters<NodeView> known = memo.voters;
        if (known == null) {
            known = new ReplicationHealth(this, LAG_BY_TIME).voters();
            memo.voters = known;
        }
        return known;
    }

    /**
     * Returns what the leader reports of the member's pace. All fields are unset if that is
     * unknown.
     */
    public PeerStatus.Pace pace(NodeView member) {
        return Stream.ofNullable(leaderNode())
                .flatMap(node -> Stream.ofNullable(node.status()))
                .flatMap(status -> status.getPeersList().stream())
                .filter(peer -> peer.getNode().equals(member.id())
                        && Objects.equals(ClusterViewBuilder.text(peer.getDisk()), member.diskId()))
                .map(PeerStatus::getPace)
                .findFirst()
                .orElse(PeerStatus.Pace.getDefaultInstance());
    }

    public List<BrokenLink> brokenLinks() {
        List<NodeView> members = members();
        return members.stream()
                .filter(from -> from.status() != null && from.status().getBrokenLinksCount() > 0)
                .flatMap(from -> members.stream()
                        .filter(to -> !to.equals(from))
                        .flatMap(to -> Stream.ofNullable(BrokenLink.between(from, to))))
                .toList();
    }

    /** Returns whether the leader has answered, and no change of members is under way. */
    public boolean hasCommittedMembers() {
        return leaderNode() != null
                && !joint
                && configIndex != null
                && commitIndex != null
                && configIndex <= commitIndex;
    }
}
