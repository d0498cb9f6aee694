package io.raftctl.readlease;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.member.ChangeOptions;
import io.raftctl.member.ChangeRequester;
import io.raftd.protocol.wire.ChangeMembers;

import java.util.concurrent.Callable;

/** {@code raftctl read-lease off} makes the leader contact a quorum for every linearizable read. */
final class ReadLeaseOffCommand extends Verb implements Callable<Integer> {
    private final ChangeOptions options = new ChangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Ask a quorum before each read",
                "The leader confirms each linearizable read with a quorum. This is the"
                        + " default. Prints 'unchanged' if the read lease is already off.");
        options.describe(syntax);
        syntax.examples("raftctl read-lease off", "raftctl read-lease off --dry-run");
    }

    @Override
    public Integer call() {
        ChangeMembers.Builder change =
                ChangeMembers.newBuilder().setSetLease(ChangeMembers.SetLease.getDefaultInstance());
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            globals()
                    .output()
                    .print(new ReadLeaseChangeDocument(
                            changes.isDryRun(), changes.view().lease(), changes.attempt(change)));
        }
        return 0;
    }
}
