package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.ChangeMembers;

/** {@code raftctl member promote} turns a learner that has caught up into a voter. */
final class MemberPromoteCommand extends Verb {
    private final Value<String> name = syntax.option(
                    "ID", String.class, MemberArguments::normalize, "id or address of the learner")
            .required();
    private final ChangeOptions options = new ChangeOptions(syntax);

    MemberPromoteCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Turn a learner into a voter
                The leader must be able to reach the learner, and the learner's log must be nearly
                up to date. Prints 'unchanged' if the node is already a voter.
                $ raftctl member promote n4
                $ raftctl wait caught-up=n4 && raftctl member promote n4
                $ raftctl member promote n4 --dry-run
                """);
    }

    @Override
    protected void run() {
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            ChangeMembers.Name learner = MemberArguments.of(changes.view(), name.get());
            String id = learner.getNode();
            changes.checkDisk(changes.view().member(name.get()));
            changes.execute(
                    ChangeMembers.newBuilder().setPromote(learner),
                    new ChangeDescription(id + " is a voter now"));
        }
    }
}
