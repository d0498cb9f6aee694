package io.raftd.client.view;

import com.google.protobuf.ByteString;
import io.raftd.client.Contact;
import io.raftd.client.view.NodeView.Membership;
import io.raftd.client.view.NodeView.Progress;
import io.raftd.client.view.NodeView.Transfer;
import io.raftd.client.view.Reason.Code;
import io.raftd.names.MemberState;
import io.raftd.names.NodeRole;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link ClusterView} from the status that each node reported. It determines the leader
 * and the members, and collects the reasons why the cluster is unhealthy.
 */
final class ClusterViewBuilder {
    /** The identity of a member: its node id and the disk that holds its log. */
    private record Replica(String node, ByteString disk) {}

    private record Claim(long term, String leader) {}

    private final List<Sighting> sightings;
    private final long maxLag;
    /** The first answer from each replica, in input order. */
    private final Map<Replica, Sighting> answers = new LinkedHashMap<>();
    /** The statuses of the nodes that belong to the selected cluster. */
    private final List<Status> own;

    private final ByteString cluster;
    private final Status configuration;
    private final @Nullable Claim claim;
    private final @Nullable Status leader;
    private final List<NodeView> nodes = new ArrayList<>();
    private final List<Reason> reasons = new ArrayList<>();

    /**
     * Selects the {@code preferred} cluster if one of its nodes answered. Otherwise selects the
     * cluster that has the most answering nodes.
     */
    ClusterViewBuilder(@Nullable UUID preferred, List<Sighting> sightings, long maxLag) {
        this.sightings = sightings;
        this.maxLag = maxLag;
        for (Sighting s : sightings) {
            if (s.status() != null) {
                answers.putIfAbsent(new Replica(s.status().getNode(), s.status().getDisk()), s);
            }
        }
        List<Status> statuses = statuses();
        ByteString preferredId = preferred == null ? ByteString.EMPTY : Uuids.bytes(preferred);
        boolean isSeen = preferred != null
                && statuses.stream().anyMatch(status -> status.getCluster().equals(preferredId));
        cluster = isSeen ? preferredId : commonestCluster(statuses);
        own = statuses.stream()
                .filter(status -> !cluster.isEmpty() && status.getCluster().equals(cluster))
                .toList();
        Status newest = own.stream()
                .max(Comparator.comparingLong(Status::getConfigIndex))
                .orElse(Status.getDefaultInstance());
        Claim confirmed = confirmedClaim(newest.getVotersList());
        claim = confirmed != null ? confirmed : reportedClaim(newest.getVotersList());
        leader = own.stream().filter(this::isLeader).findFirst().orElse(null);
        configuration = leader == null ? newest : leader;
    }

    static ClusterView alone(Sighting sighting, long maxLag) {
        ClusterViewBuilder builder = new ClusterViewBuilder(null, List.of(sighting), maxLag);
        Status status = Objects.requireNonNull(sighting.status(), "no answer");
        builder.addOthers();
        List<ClusterView.Alarm> alarms = builder.alarms();
        builder.checkSingleNode(status);
        return new ClusterView(
                uuid(builder.cluster),
                builder.reasons,
                emptyToNull(status.getLeader()),
                status.getTerm(),
                status.getConfigIndex(),
                status.getJoint(),
                builder.lease(),
                status.getCommitIndex(),
                alarms,
                null,
                builder.nodes,
                builder.removed());
    }

    private List<Status> statuses() {
        List<Status> statuses = new ArrayList<>();
        for (Sighting s : answers.values()) {
            if (s.status() != null) {
                statuses.add(s.status());
            }
        }
        return statuses;
    }

    private static ByteString commonestCluster(List<Status> statuses) {
        Map<ByteString, Integer> counts = new LinkedHashMap<>();
        for (Status status : statuses) {
            if (!status.getCluster().isEmpty()) {
                counts.merge(status.getCluster(), 1, Integer::sum);
            }
        }
        ByteString commonest = ByteString.EMPTY;
        for (Map.Entry<ByteString, Integer> count : counts.entrySet()) {
            if (count.getValue() > counts.getOrDefault(commonest, 0)) {
                commonest = count.getKey();
            }
        }
        return commonest;
    }

    /** Returns the leader and term that a majority of the voters report, or null. */
    private @Nullable Claim confirmedClaim(List<MemberInfo> voters) {
        Map<Claim, Integer> votes = new HashMap<>();
        for (MemberInfo voter : voters) {
            Status status = answer(voter);
            if (status != null && !status.getLeader().isEmpty()) {
                votes.merge(new Claim(status.getTerm(), status.getLeader()), 1, Integer::sum);
            }
        }
        int needed = new Quorum(voters.size(), 0).needed();
        return votes.entrySet().stream()
                .filter(vote -> vote.getValue() >= needed)
                .map(Map.Entry::getKey)
                .max(Comparator.comparingLong(Claim::term))
                .orElse(null);
    }

    /**
     * Returns the leader that the answering nodes follow, or null. Their word counts only if too
     * few voters answer this machine, and the voters with a witness make up the quorum.
     */
    private @Nullable Claim reportedClaim(List<MemberInfo> voters) {
        Status newest =
                own.stream().max(Comparator.comparingLong(Status::getTerm)).orElse(null);
        int needed = new Quorum(voters.size(), 0).needed();
        long answered = voters.stream().filter(voter -> answer(voter) != null).count();
        long witnessed = voters.stream().filter(voter -> witness(voter) != null).count();
        return newest == null
                        || newest.getLeader().isEmpty()
                        || answered >= needed
                        || answered + witnessed < needed
                ? null
                : new Claim(newest.getTerm(), newest.getLeader());
    }

    /** Returns a node that is connected to a member which only this machine fails to reach. */
    private @Nullable String witness(MemberInfo member) {
        Sighting attempt = sightingAt(member);
        if (answer(member) != null || attempt == null || !attempt.contact().local()) {
            return null;
        }
        return own.stream()
                .filter(status -> isConnected(status, member))
                .map(Status::getNode)
                .findFirst()
                .orElse(null);
    }

    /** A node lists the members to which it has no connection, each as "ID: cause". */
    private static boolean isConnected(Status node, MemberInfo member) {
        PeerStatus peer = peer(node, member);
        return !node.getLeader().isEmpty()
                && (peer == null || peer.getRecentlyActive())
                && Stream.concat(node.getVotersList().stream(), node.getLearnersList().stream())
                        .anyMatch(listed -> listed.getDisk().equals(member.getDisk()))
                && node.getProblemsList().stream()
                        .noneMatch(problem -> problem.startsWith(member.getNode() + ": "));
    }

    private @Nullable Sighting sightingAt(MemberInfo member) {
        return sightings.stream()
                .filter(sighting -> sighting.address().equals(member.getAddress()))
                .findFirst()
                .orElse(null);
    }

    private @Nullable Status answer(MemberInfo member) {
        Sighting sighting = answers.get(new Replica(member.getNode(), member.getDisk()));
        Status status = sighting == null ? null : sighting.status();
        return status != null && status.getCluster().equals(cluster) ? status : null;
    }

    private boolean isLeader(Status status) {
        return claim != null
                && status.getNode().equals(claim.leader)
                && status.getTerm() == claim.term
                && NodeRole.LEADER.is(status.getRole());
    }

    ClusterView view() {
        addMembers(configuration.getVotersList(), Membership.VOTER);
        addMembers(configuration.getLearnersList(), Membership.LEARNER);
        addOthers();
        Quorum quorum = cluster.isEmpty() ? null : quorum();
        List<ClusterView.Alarm> alarms = alarms();
        check(quorum, alarms);
        return new ClusterView(
                uuid(cluster),
                reasons,
                claim == null ? null : claim.leader,
                term(),
                cluster.isEmpty() ? null : configuration.getConfigIndex(),
                configuration.getJoint(),
                lease(),
                commitIndex(),
                alarms,
                quorum,
                nodes,
                removed());
    }

    private void addMembers(List<MemberInfo> members, Membership membership) {
        for (MemberInfo member : members) {
            Status status = answer(member);
            Sighting sighting = status == null
                    ? sightingAt(member)
                    : answers.get(new Replica(member.getNode(), member.getDisk()));
            nodes.add(new NodeView(
                    member.getNode(),
                    member.getAddress(),
                    text(member.getDisk()),
                    membership,
                    status,
                    status == null ? unreachableReason(member) : null,
                    progress(member),
                    transfer(member, status),
                    status == null || sighting == null ? null : sighting.clockOffsetMs(),
                    sighting == null ? Contact.FAILED : sighting.contact(),
                    witness(member)));
        }
    }

    /**
     * Returns the progress of the snapshot transfer to the member, or null. Uses the leader's
     * report only if the member reports no transfer.
     */
    private @Nullable Transfer transfer(MemberInfo member, @Nullable Status status) {
        if (status != null && status.hasTransfer()) {
            return transfer(status.getTransfer());
        }
        PeerStatus peer = leader == null ? null : peer(leader, member);
        return peer != null && peer.hasTransfer() ? transfer(peer.getTransfer()) : null;
    }

    private static Transfer transfer(SnapshotTransfer wire) {
        return new Transfer(
                wire.getKind(),
                wire.getDoneBytes(),
                wire.getTotalBytes(),
                wire.hasEtaMs() ? wire.getEtaMs() : null);
    }

    private @Nullable Lease lease() {
        return configuration.hasLease() ? Lease.of(configuration.getLease()) : null;
    }

    private List<ClusterView.Removed> removed() {
        List<ClusterView.Removed> removed = new ArrayList<>();
        for (Status.Removed replica : configuration.getRemovedList()) {
            removed.add(new ClusterView.Removed(
                    replica.getNode(), String.valueOf(text(replica.getDisk()))));
        }
        return removed;
    }

    /** Returns the reason why the member did not answer. */
    private String unreachableReason(MemberInfo member) {
        Sighting s = sightingAt(member);
        if (s == null) {
            return "was not asked";
        }
        return s.status() == null ? String.valueOf(s.error()) : otherReplica(member, s.status());
    }

    /** Explains that a different node or data directory answered at a member's address. */
    private static String otherReplica(MemberInfo member, Status other) {
        return other.getNode().equals(member.getNode())
                ? "it runs with a different data directory"
                : other.getNode() + " answers at its address";
    }

    private @Nullable Progress progress(MemberInfo member) {
        if (leader == null) {
            return null;
        }
        if (member.getNode().equals(leader.getNode())
                && member.getDisk().equals(leader.getDisk())) {
            return new Progress(leader.getLastIndex(), 0, 0L, true);
        }
        PeerStatus peer = peer(leader, member);
        return peer == null
                ? null
                : new Progress(
                        peer.getMatchIndex(),
                        Math.max(0, leader.getLastIndex() - peer.getMatchIndex()),
                        peer.hasLastContactMs() ? peer.getLastContactMs() : null,
                        peer.getRecentlyActive());
    }

    private static @Nullable PeerStatus peer(Status leader, MemberInfo member) {
        for (PeerStatus peer : leader.getPeersList()) {
            if (peer.getNode().equals(member.getNode())
                    && peer.getDisk().equals(member.getDisk())) {
                return peer;
            }
        }
        return null;
    }

    /**
     * Adds the non-members that answered. If no cluster is known, also adds the addresses that did
     * not answer.
     */
    private void addOthers() {
        Set<Status> members = new HashSet<>();
        nodes.forEach(node -> members.add(node.status()));
        for (Sighting s : answers.values()) {
            Status status = s.status();
            if (status != null && !members.contains(status)) {
                nodes.add(new NodeView(
                        status.getNode(),
                        status.getAddress(),
                        text(status.getDisk()),
                        Membership.NONE,
                        status,
                        nonMemberProblem(status),
                        null,
                        status.hasTransfer() ? transfer(status.getTransfer()) : null,
                        s.clockOffsetMs(),
                        s.contact(),
                        null));
            }
        }
        if (cluster.isEmpty()) {
            for (Sighting s : sightings) {
                if (s.status() == null) {
                    nodes.add(new NodeView(
                            null,
                            s.address(),
                            null,
                            Membership.NONE,
                            null,
                            s.error(),
                            null,
                            null,
                            null,
                            s.contact(),
                            null));
                }
            }
        }
    }

    private @Nullable String nonMemberProblem(Status status) {
        if (!status.getHint().isEmpty()) {
            return status.getHint();
        }
        return isForeign(status) ? otherCluster(status) : null;
    }

    private boolean isForeign(Status status) {
        return !status.getCluster().isEmpty() && !status.getCluster().equals(cluster);
    }

    private static String otherCluster(Status status) {
        return "belongs to another cluster, " + text(status.getCluster());
    }

    private Quorum quorum() {
        int reachable = 0;
        for (NodeView node : nodes) {
            reachable += node.isVoter() && node.isReachable() ? 1 : 0;
        }
        return new Quorum(configuration.getVotersCount(), reachable);
    }

    private List<ClusterView.Alarm> alarms() {
        List<ClusterView.Alarm> alarms = new ArrayList<>();
        for (Status status : own) {
            status.getAlarmsList()
                    .forEach(code -> alarms.add(new ClusterView.Alarm(code, status.getNode())));
        }
        return alarms;
    }

    private void check(@Nullable Quorum quorum, List<ClusterView.Alarm> alarms) {
        if (quorum == null) {
            add(Code.NOT_FORMED, null, "no reachable node belongs to a cluster yet");
        } else if (!quorum.isThere() && claim == null) {
            add(Code.NO_QUORUM, null, "no quorum: " + quorum.outage());
        } else if (claim == null) {
            add(Code.NO_LEADER, null, "enough voters are up, but they have not elected a leader");
        } else {
            checkFullDisks(quorum, claim.leader, alarms);
        }
        for (NodeView node : nodes) {
            if (node.membership() != Membership.NONE) {
                check(node);
            } else if (node.status() != null && isForeign(node.status())) {
                add(
                        Code.OTHER_CLUSTER,
                        node.id(),
                        node.name() + " at " + node.address() + " " + otherCluster(node.status()));
            }
        }
        own.forEach(this::checkAlarms);
        reasons.addAll(StateSize.reasons(own));
        checkDigests();
        reasons.addAll(BackupAge.reasons(own));
        reasons.addAll(HistoryReach.reasons(own));
    }

    /** Checks for full disks. A write needs space on the leader and on a quorum of voters. */
    private void checkFullDisks(Quorum quorum, String leading, List<ClusterView.Alarm> alarms) {
        List<String> full = alarms.stream()
                .filter(ClusterView.Alarm::isFull)
                .map(ClusterView.Alarm::node)
                .toList();
        long withSpace = nodes.stream()
                .filter(node -> node.isVoter() && !full.contains(node.id()))
                .filter(node -> node.isReachable() || node.witness() != null)
                .count();
        if (withSpace < quorum.needed() || full.contains(leading)) {
            add(
                    Code.WRITES_REFUSED,
                    null,
                    "writes are refused: no disk space left on " + Phrases.and(full));
        }
    }

    private void checkSingleNode(Status status) {
        String node = status.getNode();
        long behind = status.getCommitIndex() - status.getAppliedIndex();
        if (cluster.isEmpty()) {
            add(Code.NOT_FORMED, node, node + " does not belong to a cluster yet");
        } else if (status.getLeader().isEmpty()) {
            add(Code.NO_LEADER, node, node + " has no leader");
        } else if (behind > maxLag) {
            add(
                    Code.LAGGING,
                    node,
                    node + " still has to apply " + Phrases.count(behind, "entry", "entries"));
        }
        if (MemberState.REBUILDING.is(status.getState())) {
            add(Code.REBUILDING, node, rebuilding(node));
        }
        reasons.addAll(StateSize.reasons(own));
        checkLowDisk(status);
        own.forEach(this::checkAlarms);
        reasons.addAll(BackupAge.reasons(own));
        reasons.addAll(HistoryReach.reasons(own));
    }

    private void checkAlarms(Status node) {
        NodeAlarm.raised(node).forEach(alarm -> reasons.add(alarm.reason()));
    }

    private void checkLowDisk(Status node) {
        DiskHeadroom space = DiskHeadroom.of(node);
        if (space.isLow()) {
            reasons.add(space.reason(node.getNode()));
        }
    }

    private void check(NodeView node) {
        Progress progress = node.progress();
        Long lag = progress == null ? null : progress.lag();
        if (node.witness() != null) {
            add(
                    Code.UNREACHABLE,
                    node.id(),
                    node.name() + " is up according to " + node.witness()
                            + ", but this machine cannot reach it: " + node.error());
        } else if (!node.isReachable()) {
            add(Code.UNREACHABLE, node.id(), node.name() + " is unreachable: " + node.error());
        } else if (progress != null && !progress.reachable()) {
            String hint = node.status() == null ? "" : node.status().getHint();
            add(
                    Code.CUT_OFF,
                    node.id(),
                    node.name() + " is cut off from the leader"
                            + (hint.isEmpty() ? "" : ": " + hint));
        } else if (node.isVoter() && lag != null && lag > maxLag) {
            add(
                    Code.LAGGING,
                    node.id(),
                    node.name() + " is " + Phrases.count(lag, "entry", "entries")
                            + " behind the leader; the limit is " + maxLag);
        }
        if (node.isRebuilding()) {
            add(Code.REBUILDING, node.id(), rebuilding(node.name()));
        }
        if (node.status() != null) {
            checkLowDisk(node.status());
        }
    }

    private static String rebuilding(String node) {
        return node + " is rebuilding its log and cannot vote until it has caught up";
    }

    /** Checks that replicas at the same index have the same state digest. */
    private void checkDigests() {
        Map<Long, Status> first = new HashMap<>();
        for (Status status : own) {
            Status other = status.getDigestIndex() == 0
                    ? null
                    : first.putIfAbsent(status.getDigestIndex(), status);
            if (other != null && other.getStateDigest() != status.getStateDigest()) {
                add(
                        Code.DIVERGED,
                        status.getNode(),
                        other.getNode() + " and " + status.getNode()
                                + " have different data at index " + status.getDigestIndex());
            }
        }
    }

    private void add(Code code, @Nullable String node, String message) {
        reasons.add(new Reason(code, node, message));
    }

    private @Nullable Long term() {
        if (claim != null) {
            return claim.term;
        }
        return own.stream().map(Status::getTerm).max(Comparator.naturalOrder()).orElse(null);
    }

    private @Nullable Long commitIndex() {
        return leader != null
                ? (Long) leader.getCommitIndex()
                : own.stream()
                        .map(Status::getCommitIndex)
                        .max(Comparator.naturalOrder())
                        .orElse(null);
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static @Nullable String text(ByteString id) {
        UUID uuid = uuid(id);
        return uuid == null ? null : uuid.toString();
    }

    private static @Nullable UUID uuid(ByteString id) {
        return id.size() == Uuids.BYTES ? Uuids.uuid(id) : null;
    }
}
