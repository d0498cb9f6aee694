package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.diagnosis.LeavingVoter;
import io.raftd.client.view.BrokenLink;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.text.Step;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl member update} changes a member's address. The command works even if the cluster
 * has no leader because its members have moved to new addresses.
 */
final class MemberUpdateCommand extends Verb implements Callable<Integer> {
    private String nameText = "";
    private @Nullable String addressText;

    private final ChangeOptions options = new ChangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Change the address of a member",
                "The command connects to the new address first, and fails if a"
                        + " different node answers there. If nothing answers at the new address,"
                        + " the command still makes the change, provided that the other voters"
                        + " form a quorum without this member. But if the member runs and"
                        + " advertises that address, the change needs --force.",
                "If all members have moved, they cannot find each other, so there is no"
                        + " leader. In that case, start all members, pass their new addresses"
                        + " with -e, and run this command once for each member. The first update"
                        + " sends the new addresses to all members, so that they can elect a"
                        + " leader.");
        syntax.parameter("ID")
                .about("id or address of the member, or ID=HOST:PORT")
                .takes(String.class, value -> nameText = value);
        syntax.optionalParameter("ADDR")
                .about("the new address, HOST:PORT")
                .takes(String.class, value -> addressText = value);
        options.describe(syntax);
        syntax.examples(
                "raftctl member update n2 10.0.0.12:7001",
                "raftctl member update n2 10.0.0.12:7001 --dry-run");
    }

    @Override
    public Integer call() {
        NodeAtAddress typed = NodeAtAddress.parse(nameText, addressText);
        Endpoint address = typed.requiredAddress();
        String name = MemberArguments.normalize(typed.name());
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            NodeView leaving = leavingVoter(changes.view(), name, address);
            if (leaving != null) {
                return announce(changes, leaving, address);
            }
            ChangeMembers.Name member = MemberArguments.of(changes.view(), name);
            NodeView node = changes.view().member(name);
            String id = member.getNode();
            boolean answers = node != null && answers(changes.view(), node, address);
            changes.checkDisk(node);
            ChangeMembers.Builder change = ChangeMembers.newBuilder()
                    .setUpdate(ChangeMembers.Update.newBuilder()
                            .setMember(member)
                            .setAddress(address.toString())
                            .setAnswers(answers));
            ChangeDescription moved = new ChangeDescription(
                    id + " is at " + address + " now", List.of(id + " moves to " + address));
            boolean unheard = answers
                    || node != null
                            && node.isReachable()
                            && node.address().equals(address.toString())
                            && changes.view().brokenLinks().stream()
                                    .anyMatch(BrokenLink::misdirected);
            if (node != null && unheard && changes.view().leader() == null && !changes.isDryRun()) {
                return announceAndUpdate(changes, node, address, change, moved);
            }
            changes.print(moved, changes.attempt(change));
            return 0;
        }
    }

    /** Returns the leaving voter that has moved to the address, if an election may need it. */
    private static @Nullable NodeView leavingVoter(
            ClusterView view, String name, Endpoint address) {
        return LeavingVoter.of(view).stream()
                .filter(leaving -> leaving.hasMoved() && view.leader() == null)
                .map(LeavingVoter::node)
                .filter(node -> node.isCalled(name) && node.address().equals(address.toString()))
                .findFirst()
                .orElse(null);
    }

    /** Tells the members where a leaving voter is. The configuration has no address to change. */
    private int announce(ChangeRequester changes, NodeView leaving, Endpoint address) {
        if (!changes.isDryRun()) {
            try (AddressAnnouncement update =
                    new AddressAnnouncement(globals(), changes.view(), leaving, address)) {
                update.announceAddresses();
            }
        }
        changes.print(
                new ChangeDescription(
                        "the members know that " + leaving.name() + " is at " + address,
                        List.of("the members learn that " + leaving.name() + " is at " + address)),
                changes.currentMembers().build());
        return 0;
    }

    private int announceAndUpdate(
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
            return 0;
        }
    }

    /**
     * Returns whether the member answers at the new address. Fails if the answering node has a
     * different node id or disk id. Returns false without connecting if the address is unchanged.
     */
    private boolean answers(ClusterView view, NodeView node, Endpoint address) {
        if (node.address().equals(address.toString())) {
            return false;
        }
        ProbedNode joining;
        try {
            joining = ProbedNode.at(node.name(), address, view, globals());
        } catch (Failure e) {
            if (!options.isForced()
                    && ProbedNode.advertisesWrongly(node.name(), address, view, globals())) {
                throw e;
            }
            if (!globals().format().isJson()) {
                globals().say(e.getMessage() + ", so it counts as down");
            }
            return false;
        }
        joining.checkId(node.name());
        if (!joining.diskId().equals(node.diskId())) {
            throw new Failure(
                            ErrorCode.MISMATCH,
                            node.name() + " at " + address + " runs on a different disk")
                    .withDetails(
                            List.of("found     " + joining.diskId(), "expected  " + node.diskId()))
                    .withNext(Step.of("mount the old disk, or:")
                            .command("member", "replace", node.name(), node.name(), address));
        }
        joining.checkIsNoCopy(node, globals());
        return true;
    }
}
