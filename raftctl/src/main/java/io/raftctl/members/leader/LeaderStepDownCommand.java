package io.raftctl.members.leader;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Flag;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Verb;

/** {@code raftctl leader step-down} transfers leadership to the best follower. */
final class LeaderStepDownCommand extends Verb {
    private final Flag dryRun = SharedOptions.dryRun(syntax);

    LeaderStepDownCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Transfer leadership to the best follower
                Chooses the up-to-date follower with the highest --leader-priority. If none is up to
                date, chooses the follower with the most entries. Prints the id of the new leader.
                $ raftctl leader step-down
                $ raftctl leader step-down --dry-run
                """);
    }

    @Override
    protected void run() {
        new LeadershipTransfer(globals(), dryRun.isSet()).to(null);
    }
}
