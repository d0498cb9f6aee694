package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.ChangeMembers;

/** {@code raftctl member demote} turns a voter into a learner, after confirmation. */
final class MemberDemoteCommand extends Verb {
    private final Value<String> name = syntax.option(
                    "ID", String.class, MemberArguments::normalize, "id or address of the voter")
            .required();
    private final ChangeOptions options = new ChangeOptions(syntax);

    MemberDemoteCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Turn a voter into a learner
                A learner receives all entries, but does not vote or count towards the quorum.
                Asks for confirmation. Prints 'unchanged' if the node is already a learner.
                $ raftctl member demote n4
                $ raftctl member demote n4 --yes --if-config 120
                """);
    }

    @Override
    protected void run() {
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            ChangeMembers.Name voter = MemberArguments.of(changes.view(), name.get());
            String id = voter.getNode();
            changes.confirmAndExecute(
                    ChangeMembers.newBuilder().setDemote(voter),
                    new ChangeDescription(id + " is a learner now"),
                    "Demote " + id + "? It will no longer vote.");
        }
    }
}
