package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;

import java.util.concurrent.Callable;

/**
 * {@code raftctl member update} changes a member's address. The command works even if the cluster
 * has no leader because its members have moved to new addresses.
 */
final class MemberUpdateCommand extends Verb implements Callable<Integer> {
    private String name = "";
    private String addressText = "";

    private final ChangeOptions options = new ChangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Changes the address at which the others reach a member.",
                "The address is dialled first: another node there is refused; where"
                        + " none answers yet, "
                        + "the member counts as out of reach for the quorum that must be left.",
                "When all members have moved, and so none leads: start them, name their new"
                        + " addresses with -e, and update one after the other. The first update"
                        + " tells each where the others are, and they elect a leader.");
        syntax.parameter("ID")
                .about("id or address of the member")
                .takes(String.class, value -> name = value);
        syntax.parameter("ADDR")
                .about("the new address, HOST:PORT")
                .takes(String.class, value -> addressText = value);
        options.describe(syntax);
        syntax.examples(
                "raftctl member update n2 10.0.0.12:7001",
                "raftctl member update n2 10.0.0.12:7001 --dry-run");
    }

    @Override
    public Integer call() {
        Endpoint address = MemberArguments.address(addressText);
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            ChangeMembers.Name member = MemberArguments.of(changes.view(), name);
            NodeView node = changes.view().member(name);
            String description = member.getNode() + " to " + address;
            boolean answers = node != null && answers(node, address);
            ChangeMembers.Builder change = ChangeMembers.newBuilder()
                    .setUpdate(ChangeMembers.Update.newBuilder()
                            .setMember(member)
                            .setAddress(address.toString())
                            .setAnswers(answers));
            ChangeDescription moved =
                    new ChangeDescription("move " + description, "moved " + description);
            if (node != null && answers && !changes.isDryRun() && changes.view().leader() == null) {
                return updateWithoutLeader(changes, node, address, change, moved);
            }
            return changes.execute(change, moved);
        }
    }

    private int updateWithoutLeader(
            ChangeRequester changes,
            NodeView node,
            Endpoint address,
            ChangeMembers.Builder change,
            ChangeDescription moved) {
        try (LeaderlessAddressUpdate update =
                new LeaderlessAddressUpdate(globals(), changes.view(), node, address)) {
            update.announceAddresses();
            changes.print(moved, changes.send(update.client(), change));
            update.printRemainingUpdates(node);
            return 0;
        }
    }

    /**
     * Returns whether the member answers at the new address. Fails if the answering node has a
     * different node id or disk id. Returns false without connecting if the address is unchanged.
     */
    private boolean answers(NodeView node, Endpoint address) {
        if (node.address().equals(address.toString())) {
            return false;
        }
        JoiningNode joining;
        try {
            joining = JoiningNode.at(address, globals());
        } catch (Failure e) {
            if (!globals().format().isJson()) {
                globals().say(String.valueOf(e.getMessage()));
            }
            return false;
        }
        joining.checkId(node.name());
        if (!joining.diskId().equals(node.diskId())) {
            throw new Failure(
                    ErrorCode.MISMATCH,
                    node.name() + " at " + address + " has another disk, " + joining.diskId()
                            + ", than the member " + node.diskId());
        }
        return true;
    }
}
