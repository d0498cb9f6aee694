package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.ChangeMembers;

/** {@code raftctl member remove} removes a member permanently, after confirmation. */
final class MemberRemoveCommand extends Verb {
    private final Value<String> name = syntax.option(
                    "ID", String.class, MemberArguments::normalize, "id or address of the member")
            .required();
    private final ChangeOptions options = new ChangeOptions(syntax);

    MemberRemoveCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Remove a member for good
                A removed node can never join again with its old data directory.
                Asks for confirmation. Prints 'unchanged' if the member was already removed. The
                exit code is 7 if the node was never a member, and 6 if too few voters would stay
                up. Two members can have the same id while one replaces the other. To choose one of
                the two, write ID/DISK, where DISK is the id of that member's data
                directory. 'raftctl member list -o wide' shows the disk ids.
                $ raftctl member remove n4
                $ raftctl member remove n4 --dry-run
                $ raftctl member remove n4 --yes --if-config 120
                $ raftctl member remove n3/1f6e0c4d      the n3 with disk id 1f6e0c4d
                """);
    }

    @Override
    protected void run() {
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            ChangeMembers.Name member = MemberArguments.of(changes.view(), name.get());
            String id = changes.view().allCalled(member.getNode()).size() > 1
                    ? name.get()
                    : member.getNode();
            changes.confirmAndExecute(
                    ChangeMembers.newBuilder().setRemove(member),
                    new ChangeDescription(id + " is no longer a member"),
                    "Remove " + id + "? It can never rejoin with its old data.");
        }
    }
}
