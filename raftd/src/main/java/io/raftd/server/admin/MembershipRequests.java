package io.raftd.server.admin;

import com.google.protobuf.ByteString;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipChange.Name;
import io.raftd.node.port.MembershipChange.Seat;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.protocol.wire.Response;
import io.raftd.quorum.Margin;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.ReplicaId;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientRequest.Arrival;
import io.raftd.server.call.ClientRequest.Kind;
import io.raftd.server.call.ClientResponse;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Decodes client requests for membership changes, and encodes the results. */
public final class MembershipRequests {

    private MembershipRequests() {}

    /**
     * Submits a change to the node. Throws IllegalArgumentException if an id or address is invalid.
     */
    public static void change(Arrival arrival, ChangeMembers wire, Inbox inbox) {
        MembershipChange change = change(wire);
        ClientRequest<MembershipOutcome> pending =
                new ClientRequest<>(arrival, Kind.WRITE, MembershipRequests::answer);
        pending.submit(
                inbox,
                new Input.ChangeMembers(
                        change,
                        wire.hasIfConfig() ? wire.getIfConfig() : null,
                        wire.getDryRun(),
                        wire.getForce(),
                        pending));
    }

    /**
     * Makes this node connect to a peer at a new address, without changing the cluster's
     * configuration. The request is refused if this node knows of a leader. In that case, the
     * operator can update the address through a normal membership change instead.
     */
    public static ClientResponse moved(
            MemberInfo wire, NodeStatus now, AddressOverrides addresses) {
        ReplicaId replica = new ReplicaId(NodeId.parse(wire.getNode()), Uuids.uuid(wire.getDisk()));
        String address = address(wire.getAddress());
        ReplicaId leader = now.leader();
        if (leader != null) {
            return ClientResponse.failed(
                    ErrorCode.REFUSED,
                    Advice.of(
                            leader.node() + " leads",
                            Step.run("member", "update", replica.node(), address)));
        }
        String refusal = addresses.moved(replica, address);
        return refusal == null
                ? ClientResponse.of(Response.newBuilder())
                : ClientResponse.failed(ErrorCode.REFUSED, refusal);
    }

    static MembershipChange change(ChangeMembers wire) {
        return switch (wire.getChangeCase()) {
            case ADD_LEARNER -> {
                MemberInfo info = wire.getAddLearner().getMember();
                ReplicaId replica =
                        new ReplicaId(NodeId.parse(info.getNode()), Uuids.uuid(info.getDisk()));
                yield new MembershipChange.AddLearner(
                        new Member(replica, address(info.getAddress())),
                        wire.getAddLearner().getInPlace(),
                        wire.getAddLearner().getFeatureLevel(),
                        wire.getAddLearner().getTakesAddress());
            }
            case PROMOTE -> new MembershipChange.Promote(name(wire.getPromote()));
            case DEMOTE -> new MembershipChange.Demote(name(wire.getDemote()));
            case REMOVE -> new MembershipChange.Remove(name(wire.getRemove()));
            case REPLACE ->
                new MembershipChange.Replace(
                        name(wire.getReplace().getOld()), name(wire.getReplace().getNew()));
            case UPDATE ->
                new MembershipChange.Update(
                        name(wire.getUpdate().getMember()),
                        address(wire.getUpdate().getAddress()),
                        wire.getUpdate().getAnswers());
            case RECONFIGURE ->
                new MembershipChange.Reconfigure(wire.getReconfigure().getVotersList().stream()
                        .map(seat -> new Seat(name(seat.getMember()), address(seat.getAddress())))
                        .toList());
            case SET_LEASE ->
                new MembershipChange.SetLease(
                        wire.getSetLease().hasLease() ? lease(wire.getSetLease()) : null);
            case RAISE_LEVEL -> new MembershipChange.RaiseLevel(wire.getRaiseLevel());
            case CHANGE_NOT_SET -> throw ClientResponse.unsupported("member change");
        };
    }

    private static ReadLease lease(ChangeMembers.SetLease wire) {
        return new ReadLease(wire.getLease().getDurationMs(), wire.getLease().getMaxDriftPpm());
    }

    private static Name name(ChangeMembers.Name wire) {
        return new Name(NodeId.parse(wire.getNode()), disk(wire.getDisk()));
    }

    private static @Nullable UUID disk(ByteString wire) {
        return wire.isEmpty() ? null : Uuids.uuid(wire);
    }

    private static String address(String text) {
        Endpoint.parseStored(text);
        return text;
    }

    static ClientResponse answer(MembershipOutcome outcome) {
        MembersChanged.Builder changed = MembersChanged.newBuilder()
                .setUnchanged(outcome.unchanged())
                .setConfigIndex(outcome.index())
                .setBefore(quorum(outcome.before()))
                .setAfter(quorum(outcome.after()))
                .addAllChecks(outcome.checks());
        for (Member voter : outcome.configuration().current().voters()) {
            changed.addVoters(ClientResponse.member(voter, true));
        }
        for (Member learner : outcome.configuration().current().learners()) {
            changed.addLearners(ClientResponse.member(learner, false));
        }
        ReadLease lease = outcome.configuration().lease();
        if (lease != null) {
            changed.setLease(ClientResponse.lease(lease));
        }
        return ClientResponse.of(Response.newBuilder().setMembersChanged(changed));
    }

    private static MembersChanged.Quorum quorum(Margin quorum) {
        return MembersChanged.Quorum.newBuilder()
                .setVoters(quorum.voters())
                .setNeeded(quorum.needed())
                .setReachable(quorum.working())
                .setCanLose(quorum.canLose())
                .build();
    }
}
