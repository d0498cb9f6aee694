package io.raftctl.leader;

import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.util.concurrent.Callable;

/** {@code raftctl leader step-down} transfers leadership to the best follower. */
final class LeaderStepDownCommand extends Verb implements Callable<Integer> {
    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Hand leadership to the best follower",
                "That is the up-to-date follower with the highest --leader-priority, or else the"
                        + " one with the most entries. Prints the id of the new leader.");
        SharedOptions.dryRun(syntax).flag(on -> dryRun = on);
        syntax.examples("raftctl leader step-down", "raftctl leader step-down --dry-run");
    }

    @Override
    public Integer call() {
        return new LeadershipTransfer(globals(), dryRun).to(null);
    }
}
