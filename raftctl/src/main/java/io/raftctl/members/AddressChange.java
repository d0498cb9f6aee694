package io.raftctl.members;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.view.BrokenLink;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.text.Step;

import java.util.List;

/**
 * The move of a member to another address.
 *
 * @param answers whether the member has answered at that address, which is not its stored one
 */
record AddressChange(NodeView member, Endpoint address, boolean answers) {
    /**
     * Connects to the new address, and fails if another node or another disk answers there. Does
     * not connect if the address is unchanged.
     */
    static AddressChange check(
            ChangeRequester changes, NodeView member, Endpoint address, Globals globals) {
        if (MemberArguments.isAt(member.address(), address)) {
            return new AddressChange(member, address, false);
        }
        ClusterView view = changes.view();
        ProbedNode found;
        try {
            found = ProbedNode.at(member.name(), address, view, globals);
        } catch (Failure e) {
            if (!changes.isForced()
                    && ProbedNode.advertisesWrongly(member.name(), address, view, globals)) {
                throw e;
            }
            changes.warn(e.getMessage() + ", so the node is considered down");
            return new AddressChange(member, address, false);
        }
        found.checkId(member.name());
        if (!found.diskId().equals(member.diskId())) {
            throw new Failure(
                            ErrorCode.MISMATCH,
                            member.name() + " at " + address + " is running on a different disk")
                    .withDetails(
                            List.of("found     " + found.diskId(), "expected  " + member.diskId()))
                    .withNext(Step.of("mount the original disk, or replace the member:")
                            .command("member", "replace", member.name(), member.name(), address));
        }
        found.checkIsNoCopy(member, globals);
        return new AddressChange(member, address, true);
    }

    boolean moves() {
        return !MemberArguments.isAt(member.address(), address);
    }

    /** Returns the address to store. One that stays keeps its spelling. */
    String stored() {
        return moves() ? address.toString() : member.address();
    }

    /** Builds the request for the leader, which knows the member by this name. */
    ChangeMembers.Builder request(ChangeMembers.Name name) {
        return request(name, stored(), answers);
    }

    static ChangeMembers.Builder request(ChangeMembers.Name name, String address, boolean answers) {
        return ChangeMembers.newBuilder()
                .setUpdate(ChangeMembers.Update.newBuilder()
                        .setMember(name)
                        .setAddress(address)
                        .setAnswers(answers));
    }

    /** Returns whether the members must be told of the address before they can elect a leader. */
    boolean needsAnnouncement(ClusterView view) {
        return view.leader() == null
                && (answers
                        || member.isReachable()
                                && !moves()
                                && view.brokenLinks().stream().anyMatch(BrokenLink::misdirected));
    }
}
