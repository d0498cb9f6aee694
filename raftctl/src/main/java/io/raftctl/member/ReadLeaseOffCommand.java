package io.raftctl.member;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.ChangeMembers;

import java.util.concurrent.Callable;

/** {@code raftctl read-lease off} makes the leader contact a quorum for every linearizable read. */
final class ReadLeaseOffCommand extends Verb implements Callable<Integer> {
    private final ChangeOptions options = new ChangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Lets a leader ask a quorum before each linearizable read, as it does by default.",
                "'unchanged' when there is no lease.");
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
                            changes.isDryRun(), changes.attempt(change)));
        }
        return 0;
    }
}
