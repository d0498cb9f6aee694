package io.raftctl.cluster.view;

import com.google.protobuf.ByteString;
import io.raftctl.cluster.view.NodeView.Membership;
import io.raftctl.cluster.view.NodeView.Progress;
import io.raftctl.cluster.view.NodeView.Transfer;
import io.raftd.client.Contact;
import io.raftd.names.NodeRole;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Voters;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link ClusterView} from the status that each node reported. It determines the leader
 * and the members.
 */
final class ClusterViewBuilder {
    // These records spell out equals and hashCode, because the JVM links its own slowly.

    /** The identity of a member: its node id and the disk that holds its log. */
    private record Replica(String node, ByteString disk) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Replica that
                    && node.equals(that.node)
                    && disk.equals(that.disk);
        }

        @Override
        public int hashCode() {
            return Objects.hash(node, disk);
        }
    }

    private record Claim(long term, String leader) {
        Claim(Status status) {
            this(status.getTerm(), status.getLeader());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Claim that && term == that.term && leader.equals(that.leader);
        }

        @Override
        public int hashCode() {
            return Objects.hash(term, leader);
        }
    }

    private final List<ProbeResult> probeResults;
    private final long maxLag;
    /** The first answer from each replica, in input order. */
    private final Map<Replica, ProbeResult> answers = new LinkedHashMap<>();
    /** The statuses of the nodes that belong to the selected cluster. */
    private final List<Status> own;

    private final ByteString cluster;
    private final Status configuration;
    private final @Nullable Claim claim;
    private final @Nullable Status leader;
    private final List<NodeView> nodes = new ArrayList<>();

    /**
     * Selects the {@code preferred} cluster if one of its nodes answered. Otherwise selects the
     * cluster that has the most answering nodes.
     */
    ClusterViewBuilder(@Nullable UUID preferred, List<ProbeResult> probeResults, long maxLag) {
        this.probeResults = probeResults;
        this.maxLag = maxLag;
        for (ProbeResult s : probeResults) {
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
        Claim confirmed = confirmedClaim(newest);
        claim = confirmed != null ? confirmed : reportedClaim(newest);
        leader = own.stream().filter(this::isLeader).findFirst().orElse(null);
        configuration = leader == null ? newest : leader;
    }

    static ClusterView alone(ProbeResult probeResult, long maxLag) {
        ClusterViewBuilder builder = new ClusterViewBuilder(null, List.of(probeResult), maxLag);
        Status status = Objects.requireNonNull(probeResult.status(), "no answer");
        builder.addOthers();
        List<ClusterView.Alarm> alarms = builder.alarms();
        return new ClusterView(
                uuid(builder.cluster),
                ClusterView.Probes.NONE,
                emptyToNull(status.getLeader()),
                status.getTerm(),
                status.getConfigIndex(),
                status.getJoint(),
                builder.lease(),
                status.getCommitIndex(),
                alarms,
                null,
                builder.nodes,
                builder.removed(),
                maxLag,
                true,
                new ClusterView.Memo());
    }

    private List<Status> statuses() {
        List<Status> statuses = new ArrayList<>();
        for (ProbeResult s : answers.values()) {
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

    /** Returns the leader and term that a quorum of the voters in this status report, or null. */
    private @Nullable Claim confirmedClaim(Status members) {
        return own.stream()
                .filter(status -> !status.getLeader().isEmpty())
                .map(Claim::new)
                .distinct()
                .filter(each -> isQuorum(members, voter -> {
                    Status status = answer(voter);
                    return status != null && each.equals(new Claim(status));
                }))
                .max(Comparator.comparingLong(Claim::term))
                .orElse(null);
    }

    private static boolean isQuorum(Status members, Predicate<MemberInfo> counts) {
        return Stream.of(members.getOldVotersList(), members.getNewVotersList()).allMatch(disks -> {
            List<MemberInfo> half = members.getVotersList().stream()
                    .filter(voter -> disks.isEmpty() || disks.contains(voter.getDisk()))
                    .toList();
            return half.stream().filter(counts).count() >= Voters.majority(half.size());
        });
    }

    /**
     * Returns the leader that the answering nodes follow, or null. Their word counts only if too
     * few voters answer this machine, and the voters with a witness make up the quorum.
     */
    private @Nullable Claim reportedClaim(Status members) {
        Status newest =
                own.stream().max(Comparator.comparingLong(Status::getTerm)).orElse(null);
        return newest == null
                        || newest.getLeader().isEmpty()
                        || isQuorum(members, voter -> answer(voter) != null)
                        || !isQuorum(
                                members, voter -> answer(voter) != null || witness(voter) != null)
                ? null
                : new Claim(newest);
    }

    /**
     * Returns a node that is connected to a member which only this machine fails to reach. A member
     * that has answered BUSY is its own witness if it has no other.
     */
    private @Nullable String witness(MemberInfo member) {
        ProbeResult attempt = probeResultAt(member);
        if (answer(member) != null || attempt == null || !attempt.contact().local()) {
            return null;
        }
        boolean busy = attempt.contact().obstacle() == Contact.Obstacle.BUSY;
        return own.stream()
                .filter(status -> isConnected(status, member))
                .map(Status::getNode)
                .findFirst()
                .orElse(busy ? member.getNode() : null);
    }

    private static boolean isConnected(Status node, MemberInfo member) {
        PeerStatus peer = peer(node, member);
        return !node.getLeader().isEmpty()
                && (peer == null || peer.getRecentlyActive())
                && Stream.concat(node.getVotersList().stream(), node.getLearnersList().stream())
                        .anyMatch(listed -> listed.getDisk().equals(member.getDisk()))
                && WireAdvice.linkProblems(node).stream()
                        .noneMatch(problem -> problem.peer().equals(member.getNode()));
    }

    private @Nullable ProbeResult probeResultAt(MemberInfo member) {
        return probeResults.stream()
                .filter(probeResult -> HostPort.same(probeResult.address(), member.getAddress()))
                .findFirst()
                .orElse(null);
    }

    /** A member that has just been added may not know its cluster yet. */
    private @Nullable Status answer(MemberInfo member) {
        ProbeResult probeResult = answers.get(new Replica(member.getNode(), member.getDisk()));
        Status status = probeResult == null ? null : probeResult.status();
        return status != null && !isForeign(status) ? status : null;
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
        ClusterView bare = new ClusterView(
                uuid(cluster),
                ClusterView.Probes.NONE,
                claim == null ? null : claim.leader,
                term(),
                cluster.isEmpty() ? null : configuration.getConfigIndex(),
                configuration.getJoint(),
                lease(),
                commitIndex(),
                alarms(),
                null,
                nodes,
                removed(),
                maxLag,
                false,
                new ClusterView.Memo());
        return configuration.getVotersCount() == 0 ? bare : bare.with(bare.probes(), quorum(bare));
    }

    private void addMembers(List<MemberInfo> members, Membership membership) {
        for (MemberInfo member : members) {
            Status status = answer(member);
            ProbeResult probeResult = status == null
                    ? probeResultAt(member)
                    : answers.get(new Replica(member.getNode(), member.getDisk()));
            Advice error = status == null ? unreachableReason(member) : Advice.NONE;
            nodes.add(new NodeView(
                    member.getNode(),
                    member.getAddress(),
                    text(member.getDisk()),
                    membership,
                    status,
                    status == null ? error.toString() : null,
                    progress(member),
                    transfer(member, status),
                    status == null || probeResult == null ? null : probeResult.clock(),
                    probeResult == null ? Contact.FAILED : probeResult.contact(),
                    witness(member),
                    status != null && isInPlace(member),
                    error));
        }
    }

    /**
     * Returns whether a member answers at its stored address. If this machine has reached it in a
     * third way, the links of its peers decide.
     */
    private boolean isInPlace(MemberInfo member) {
        ProbeResult there = probeResultAt(member);
        if (there != null && there.contact().relay() == null) {
            return there.status() != null && there.status().getDisk().equals(member.getDisk());
        }
        return own.stream().anyMatch(peer -> peer.getInPlaceList().contains(member.getDisk()));
    }

    /**
     * Returns the progress of the snapshot transfer to the member, or null. Only the leader knows
     * how much history follows the file, and only the member estimates the time.
     */
    private @Nullable Transfer transfer(MemberInfo member, @Nullable Status status) {
        Transfer own =
                status != null && status.hasTransfer() ? transfer(status.getTransfer()) : null;
        PeerStatus peer = leader == null ? null : peer(leader, member);
        Transfer sent = peer != null && peer.hasTransfer() ? transfer(peer.getTransfer()) : null;
        if (own == null) {
            return sent;
        }
        if (sent == null || sent.totalBytes() <= own.totalBytes()) {
            return own;
        }
        double ownLeft = own.totalBytes() - own.doneBytes();
        long left = sent.totalBytes() - sent.doneBytes();
        Long etaMs = own.etaMs();
        return new Transfer(
                sent.kind(),
                sent.doneBytes(),
                sent.totalBytes(),
                etaMs == null || ownLeft == 0 ? null : (Long) Math.round(etaMs / ownLeft * left));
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
    private Advice unreachableReason(MemberInfo member) {
        ProbeResult s = probeResultAt(member);
        if (s == null) {
            return NodeView.NOT_ASKED;
        }
        return s.status() == null ? s.advice() : Advice.of(otherReplica(member, s.status()));
    }

    /** Explains that a different node or data directory answered at a member's address. */
    private static String otherReplica(MemberInfo member, Status other) {
        return other.getNode().equals(member.getNode())
                ? "it is running with a different data directory"
                : "its address is used by " + other.getNode();
    }

    private @Nullable Progress progress(MemberInfo member) {
        if (leader == null) {
            return null;
        }
        if (member.getNode().equals(leader.getNode())
                && member.getDisk().equals(leader.getDisk())) {
            return new Progress(leader.getLastIndex(), 0, 0L, true, false);
        }
        PeerStatus peer = peer(leader, member);
        Status status = answer(member);
        return peer == null
                ? null
                : new Progress(
                        peer.getMatchIndex(),
                        Math.max(0, leader.getLastIndex() - peer.getMatchIndex()),
                        peer.hasLastContactMs() ? peer.getLastContactMs() : null,
                        peer.getRecentlyActive(),
                        status != null && status.getLastIndex() == 0);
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
     * Adds the non-members that answered. If no member is known, also adds the addresses that did
     * not answer.
     */
    private void addOthers() {
        // The hash code of a message would make protobuf build all its descriptors.
        Set<Status> members = Collections.newSetFromMap(new IdentityHashMap<>());
        nodes.forEach(node -> members.add(node.status()));
        for (ProbeResult s : answers.values()) {
            Status status = s.status();
            if (status != null && !members.contains(status)) {
                Advice problem = nonMemberProblem(status);
                nodes.add(new NodeView(
                        status.getNode(),
                        status.getAddress(),
                        text(status.getDisk()),
                        Membership.NONE,
                        status,
                        problem.equals(Advice.NONE) ? null : problem.toString(),
                        null,
                        status.hasTransfer() ? transfer(status.getTransfer()) : null,
                        s.clock(),
                        s.contact(),
                        null,
                        false,
                        problem));
            }
        }
        if (configuration.getVotersCount() == 0) {
            for (ProbeResult s : probeResults) {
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
                            null,
                            false,
                            s.advice()));
                }
            }
        }
    }

    private Advice nonMemberProblem(Status status) {
        Advice hint = WireAdvice.hint(status);
        if (!hint.equals(Advice.NONE)) {
            return hint;
        }
        return isForeign(status)
                ? Advice.of("belongs to another cluster, " + text(status.getCluster()))
                : Advice.NONE;
    }

    private boolean isForeign(Status status) {
        return !status.getCluster().isEmpty() && !status.getCluster().equals(cluster);
    }

    /** During a change, counts the old or the new voters, whichever are worse off. */
    private static Quorum quorum(ClusterView view) {
        Predicate<NodeView> counts =
                node -> node.isReachable() && !node.isDamaged() && !node.hasLostDirectory();
        List<NodeView> voters = view.voters().weaker(counts);
        return new Quorum(voters.size(), (int) voters.stream().filter(counts).count());
    }

    private List<ClusterView.Alarm> alarms() {
        List<ClusterView.Alarm> alarms = new ArrayList<>();
        for (Status status : own) {
            status.getAlarmsList()
                    .forEach(code -> alarms.add(new ClusterView.Alarm(code, status.getNode())));
            AutopilotTask.heldBack(status)
                    .forEach(task ->
                            alarms.add(new ClusterView.Alarm("KEEPS_FAILING", task.node())));
        }
        return alarms;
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

    static @Nullable String text(ByteString id) {
        UUID uuid = uuid(id);
        return uuid == null ? null : uuid.toString();
    }

    private static @Nullable UUID uuid(ByteString id) {
        return id.size() == Uuids.BYTES ? Uuids.uuid(id) : null;
    }
}
