package io.raftctl.member;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.ChangeMembers;

import java.util.concurrent.Callable;

/** {@code raftctl member demote} turns a voter into a learner, after confirmation. */
final class MemberDemoteCommand extends Verb implements Callable<Integer> {
    private String name = "";

    private final ChangeOptions options = new ChangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Turn a voter into a learner",
                "A learner receives all entries, but does not vote or count towards the"
                        + " quorum.",
                "Asks for confirmation. Prints 'unchanged' if the node is already a" + " learner.");
        syntax.parameter("ID")
                .about("id or address of the voter")
                .takes(String.class, value -> name = MemberArguments.normalize(value));
        options.describe(syntax);
        syntax.examples(
                "raftctl member demote n4", "raftctl member demote n4 --yes --if-config 120");
    }

    @Override
    public Integer call() {
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            ChangeMembers.Name voter = MemberArguments.of(changes.view(), name);
            String id = voter.getNode();
            return changes.confirmAndExecute(
                    ChangeMembers.newBuilder().setDemote(voter),
                    new ChangeDescription(id + " is a learner now"),
                    "Demote " + id + "? It will no longer vote.");
        }
    }
}
