package io.raftctl.members;

import io.raftctl.cli.Globals;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cluster.diagnosis.LeavingVoter;
import io.raftctl.cluster.diagnosis.MemberLookup;
import io.raftctl.cluster.view.BrokenLink;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MemberMoved;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.protocol.wire.Request;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;

/**
 * Reconnects the members of a cluster after they have moved to new addresses. Such a cluster has no
 * leader, because the members still try to reach each other at the old addresses.
 *
 * <p>This class sends the new addresses to every reachable member. The members can then elect a
 * leader, which can commit the addresses to the configuration.
 */
final class AddressAnnouncement implements Closeable {
    /** A member and the address at which it listens now. The configured address may differ. */
    private record Place(NodeView member, Endpoint address, boolean isMoved) {
        Place(NodeView member, Endpoint address) {
            this(member, address, !MemberArguments.isAt(member.address(), address));
        }
    }

    private final Globals globals;
    private final ClusterView view;
    private final List<Place> places = new ArrayList<>();
    private final ClusterClient client;

    /**
     * Collects the actual addresses of all reachable members and leaving voters, and of the member
     * being updated.
     *
     * @param found the member being updated
     * @param address the new address of that member
     */
    AddressAnnouncement(Globals globals, ClusterView view, NodeView found, Endpoint address) {
        this.globals = globals;
        this.view = view;
        for (NodeView member : view.members()) {
            String own = member.status() == null
                    ? MemberLookup.newAddress(view, member)
                    : member.actualAddress();
            if (member.equals(found)) {
                places.add(new Place(member, address));
            } else if (own != null) {
                places.add(new Place(member, Endpoint.parse(own)));
            }
        }
        for (LeavingVoter leaving : LeavingVoter.of(view)) {
            NodeView node = leaving.node();
            places.add(new Place(
                    node,
                    node.equals(found) ? address : Endpoint.parse(node.address()),
                    leaving.hasMoved()));
        }
        client = globals.clients().at(places.stream().map(Place::address).toList());
    }

    /** Returns a client that uses the members' actual addresses. */
    ClusterClient client() {
        return client;
    }

    void announceAddresses() {
        globals.say("No leader: sending the new addresses to "
                + Phrases.and(places.stream().map(p -> p.member.name()).toList()));
        List<BrokenLink> links = view.brokenLinks();
        for (Place to : places) {
            for (Place other : places) {
                // A member that was down has missed the addresses that were committed meanwhile.
                boolean misdirected = links.stream()
                        .anyMatch(link -> link.misdirected()
                                && link.from().equals(to.member)
                                && link.to().equals(other.member));
                if (other.isMoved() ? !other.equals(to) : misdirected) {
                    announce(to, other);
                }
            }
        }
    }

    /**
     * Sends the new address of the member {@code other} to the member {@code to}. A rejection is
     * not fatal. It means that the receiver can already reach the moved member, or already knows a
     * leader.
     */
    private void announce(Place to, Place other) {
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
        if (outcome.ok()) {
            globals.invocation().changed();
        } else {
            globals.say(to.member.name() + " did not accept the address of " + other.member.name()
                    + ": " + outcome.message());
        }
    }

    /**
     * Prints a {@code member update} command for each member that is still listed at its old
     * address.
     */
    void printRemainingUpdates(MembersChanged result) {
        List<List<String>> listed = MemberStep.members(result).stream()
                .map(member -> List.of(member.getNode(), member.getAddress()))
                .toList();
        for (Place place : places) {
            if (place.isMoved()
                    && view.members().contains(place.member)
                    && !listed.contains(List.of(place.member.name(), place.address.toString()))) {
                globals.say(place.member.name() + " has moved too");
                Step update = Step.run("member", "update", place.member.name(), place.address);
                globals.say("  next: " + SuggestedCommands.of(globals).address(update));
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
