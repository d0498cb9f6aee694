package io.raftctl.members.readlease;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.members.ChangeOptions;
import io.raftctl.members.ChangeRequester;
import io.raftd.protocol.wire.ChangeMembers;

/** {@code raftctl read-lease off} makes the leader contact a quorum for every linearizable read. */
final class ReadLeaseOffCommand extends Verb {
    private final ChangeOptions options = new ChangeOptions(syntax);

    ReadLeaseOffCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Turn the read lease off
                The leader then confirms each linearizable read with a quorum, which is the default.
                Prints 'unchanged' if the read lease is already off.
                $ raftctl read-lease off
                $ raftctl read-lease off --dry-run
                """);
    }

    @Override
    protected void run() {
        ChangeMembers.Builder change =
                ChangeMembers.newBuilder().setSetLease(ChangeMembers.SetLease.getDefaultInstance());
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            print(new ReadLeaseChangeDocument(
                    changes.isDryRun(), changes.view().lease(), changes.attempt(change)));
        }
    }
}
