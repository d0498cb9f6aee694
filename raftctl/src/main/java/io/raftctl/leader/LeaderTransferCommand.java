package io.raftctl.leader;

import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.member.MemberArguments;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl leader transfer} transfers leadership to a given voter, or by default to the best
 * follower.
 */
final class LeaderTransferCommand extends Verb implements Callable<Integer> {
    private @Nullable String target;
    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Hand leadership to another voter",
                "Prints the id of the new leader, or 'unchanged' if the voter that you name"
                        + " is already the leader.");
        syntax.optionalParameter("ID")
                .about("id or address of the voter (default: the up-to-date follower with"
                        + " the highest priority)")
                .takes(String.class, value -> target = MemberArguments.normalize(value));
        SharedOptions.dryRun(syntax).flag(on -> dryRun = on);
        syntax.examples("raftctl leader transfer n2", "raftctl leader transfer --dry-run");
    }

    @Override
    public Integer call() {
        return new LeadershipTransfer(globals(), dryRun).to(target);
    }
}
