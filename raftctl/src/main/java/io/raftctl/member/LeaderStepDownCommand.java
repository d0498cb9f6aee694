package io.raftctl.member;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.util.concurrent.Callable;

/** {@code raftctl leader step-down} transfers leadership to the most up-to-date follower. */
final class LeaderStepDownCommand extends Verb implements Callable<Integer> {
    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Lets the leader hand over to its best follower, and prints who leads then.");
        syntax.option("--dry-run")
                .about("say what would be done, and do nothing")
                .flag(on -> dryRun = on);
        syntax.examples("raftctl leader step-down", "raftctl leader step-down --dry-run");
    }

    @Override
    public Integer call() {
        return new LeadershipTransfer(globals(), dryRun).to(null);
    }
}
