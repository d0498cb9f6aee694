package io.raftctl.members.leader;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Verb;
import io.raftctl.members.MemberArguments;

/**
 * {@code raftctl leader transfer} transfers leadership to a given voter, or by default to the best
 * follower.
 */
final class LeaderTransferCommand extends Verb {
    private final Option<String> target =
            syntax.option("ID", String.class, MemberArguments::normalize, """
            id or address of the voter (default: the up-to-date follower with the highest priority)
            """);
    private final Flag dryRun = SharedOptions.dryRun(syntax);

    LeaderTransferCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Transfer leadership to another voter
                Prints the id of the new leader, or 'unchanged' if the voter that you name is
                already the leader.
                $ raftctl leader transfer n2
                $ raftctl leader transfer --dry-run
                """);
    }

    @Override
    protected void run() {
        new LeadershipTransfer(globals(), dryRun.isSet()).to(target.get());
    }
}
