package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.diagnosis.LeavingVoter;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MembersChanged;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl member update} changes a member's address. The command works even if the cluster
 * has no leader because its members have moved to new addresses.
 */
final class MemberUpdateCommand extends Verb {
    private final Value<String> nameText =
            syntax.text("ID", "id or address of the member, or ID=HOST:PORT").required();
    private final Option<String> addressText = syntax.text("ADDR", "the new address, HOST:PORT");
    private final ChangeOptions options = new ChangeOptions(syntax);

    MemberUpdateCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Change the address of a member
                The command connects to the new address first, and fails if a different node answers
                there. If nothing answers at the new address, the command still makes the change,
                provided that the other voters form a quorum without this member. However, if the
                member is running and advertises that unreachable address, you must pass --force.
                If all members have moved, they cannot find each other, so there is no leader. In
                that case, start all members, pass their new addresses with -e, and run this command
                once for each member. The first update sends the new addresses to all members, so
                that they can elect a leader.
                $ raftctl member update n2 10.0.0.12:7001
                $ raftctl member update n2 10.0.0.12:7001 --dry-run
                """);
    }

    @Override
    protected void run() {
        NodeAtAddress typed = NodeAtAddress.parse(nameText.get(), addressText.get());
        Endpoint address = typed.requiredAddress();
        String name = MemberArguments.normalize(typed.name());
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            NodeView leaving = leavingVoter(changes.view(), name, address);
            if (leaving != null) {
                announce(changes, leaving, address);
                return;
            }
            ChangeMembers.Name member = MemberArguments.of(changes.view(), name);
            NodeView node = changes.view().member(name);
            String id = member.getNode();
            ChangeDescription moved = new ChangeDescription(id + " is at " + address + " now");
            if (node == null) {
                changes.execute(AddressChange.request(member, address.toString(), false), moved);
                return;
            }
            AddressChange move = AddressChange.check(changes, node, address, globals());
            changes.checkDisk(node);
            if (move.needsAnnouncement(changes.view()) && !changes.isDryRun()) {
                announceAndUpdate(changes, node, address, move.request(member), moved);
            } else {
                changes.execute(move.request(member), moved);
            }
        }
    }

    /** Returns the leaving voter that has moved to the address, if an election may need it. */
    private static @Nullable NodeView leavingVoter(
            ClusterView view, String name, Endpoint address) {
        return LeavingVoter.of(view).stream()
                .filter(leaving -> leaving.hasMoved() && view.leader() == null)
                .map(LeavingVoter::node)
                .filter(node ->
                        node.isCalled(name) && MemberArguments.isAt(node.address(), address))
                .findFirst()
                .orElse(null);
    }

    /** Tells the members where a leaving voter is. The configuration has no address to change. */
    private void announce(ChangeRequester changes, NodeView leaving, Endpoint address) {
        if (!changes.isDryRun()) {
            try (AddressAnnouncement update =
                    new AddressAnnouncement(globals(), changes.view(), leaving, address)) {
                update.announceAddresses();
            }
        }
        changes.print(
                new ChangeDescription(
                        "the members were told that " + leaving.name() + " is at " + address,
                        List.of("the members are told that " + leaving.name() + " is at "
                                + address),
                        false),
                changes.currentMembers().build());
    }

    private void announceAndUpdate(
            ChangeRequester changes,
            NodeView node,
            Endpoint address,
            ChangeMembers.Builder change,
            ChangeDescription moved) {
        try (AddressAnnouncement update =
                new AddressAnnouncement(globals(), changes.view(), node, address)) {
            update.announceAddresses();
            MembersChanged result = changes.send(update.client(), change);
            changes.print(moved, result);
            update.printRemainingUpdates(result);
        }
    }
}
