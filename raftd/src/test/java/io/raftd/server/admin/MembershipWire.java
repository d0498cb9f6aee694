package io.raftd.server.admin;

import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.server.call.ClientResponse;

/** Lets a fake node decode and answer membership changes as {@link MembershipRequests} does. */
public final class MembershipWire {
    private MembershipWire() {}

    public static MembershipChange decode(ChangeMembers wire) {
        return MembershipRequests.change(wire);
    }

    public static ClientResponse encode(MembershipOutcome outcome) {
        return MembershipRequests.answer(outcome);
    }
}
