package io.raftctl.member;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.ChangeMembers;

import java.util.concurrent.Callable;

/** {@code raftctl member remove} removes a member permanently, after confirmation. */
final class MemberRemoveCommand extends Verb implements Callable<Integer> {
    private String name = "";

    private final ChangeOptions options = new ChangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Removes a member for good: its data directory is never admitted again.",
                "Asks before. 'unchanged' when it was removed already; exit code 7 when"
                        + " it never was "
                        + "a member; 6 when too few voters that answer would be left.");
        syntax.parameter("ID")
                .about("id or address of the member")
                .takes(String.class, value -> name = value);
        options.describe(syntax);
        syntax.examples(
                "raftctl member remove n4",
                "raftctl member remove n4 --dry-run",
                "raftctl member remove n4 --yes --if-config 120",
                "raftctl member remove n3/1f6e0c4d      one of two members of the id"
                        + " n3, by its disk");
    }

    @Override
    public Integer call() {
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            ChangeMembers.Name member = MemberArguments.of(changes.view(), name);
            String id = member.getNode();
            return changes.confirmAndExecute(
                    ChangeMembers.newBuilder().setRemove(member),
                    new ChangeDescription("remove " + id, "removed " + id));
        }
    }
}
