package io.raftctl.member;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.ChangeMembers;

import java.util.concurrent.Callable;

/** {@code raftctl member promote} turns a learner that has caught up into a voter. */
final class MemberPromoteCommand extends Verb implements Callable<Integer> {
    private String name = "";

    private final ChangeOptions options = new ChangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Turn a learner into a voter",
                "The leader must be able to reach the learner, and the learner's log must"
                        + " be nearly up to date. Prints 'unchanged' if the node is already"
                        + " a voter.");
        syntax.parameter("ID")
                .about("id or address of the learner")
                .takes(String.class, value -> name = MemberArguments.normalize(value));
        options.describe(syntax);
        syntax.examples(
                "raftctl member promote n4",
                "raftctl wait caught-up=n4 && raftctl member promote n4",
                "raftctl member promote n4 --dry-run");
    }

    @Override
    public Integer call() {
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            ChangeMembers.Name learner = MemberArguments.of(changes.view(), name);
            String id = learner.getNode();
            changes.checkDisk(changes.view().member(name));
            return changes.execute(
                    ChangeMembers.newBuilder().setPromote(learner),
                    new ChangeDescription(id + " is a voter now"));
        }
    }
}
