package io.raftctl.member;

import io.raftctl.cli.Globals;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MemberMoved;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A cluster without a leader, because its members have moved and call each other where nobody is
 * any more. Each member that answers is told where the others are now, so that they can elect a
 * leader, which then writes the new addresses down.
 */
final class LeaderlessAddressUpdate implements Closeable {
    /** A member, and where it is now. */
    private record Place(NodeView member, Endpoint address) {
        boolean isMoved() {
            return !address.toString().equals(member.address());
        }
    }

    private final Globals globals;
    private final List<Place> places = new ArrayList<>();
    private final ClusterClient client;

    /** Of all that answer, and of one more that has been found at an address. */
    LeaderlessAddressUpdate(Globals globals, ClusterView view, NodeView found, Endpoint address) {
        this.globals = globals;
        for (NodeView member : view.members()) {
            Status status = member.status();
            if (member.equals(found)) {
                places.add(new Place(member, address));
            } else if (status != null) {
                places.add(new Place(member, Endpoint.parse(status.getAddress())));
            }
        }
        client = new ClusterClient(new ClientOptions(
                places.stream().map(Place::address).toList(),
                globals.timeout(Globals.REQUEST_TIMEOUT),
                globals.dialTimeout()));
    }

    /** Reaches all of them. */
    ClusterClient client() {
        return client;
    }

    void announceAddresses() {
        List<Place> moved = places.stream().filter(Place::isMoved).toList();
        globals.say("no node leads: telling "
                + places.stream().map(p -> p.member.name()).collect(Collectors.joining(", "))
                + " where the others are now");
        for (Place to : places) {
            for (Place other : moved) {
                if (!other.equals(to)) {
                    tell(to, other);
                }
            }
        }
    }

    /** One that refuses reaches the other, or knows a leader: then the leader decides. */
    private void tell(Place to, Place other) {
        MemberInfo member = MemberInfo.newBuilder()
                .setNode(other.member.name())
                .setDisk(MemberArguments.disk(other.member.diskId()))
                .setAddress(other.address.toString())
                .build();
        Outcome outcome = client.ask(
                to.address.toString(),
                Request.newBuilder()
                        .setMemberMoved(MemberMoved.newBuilder().setMember(member))
                        .build());
        if (!outcome.ok()) {
            globals.say(to.member.name() + ": " + outcome.message());
        }
    }

    /** What is left to be written down once there is a leader. */
    void printRemainingUpdates(NodeView done) {
        for (Place place : places) {
            if (place.isMoved() && !place.member.equals(done)) {
                globals.say("also moved: raftctl member update " + place.member.name() + " "
                        + place.address);
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
