package io.raftctl.member;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import java.util.concurrent.Callable;

/** {@code raftctl leader step-down} transfers leadership to the most up-to-date follower. */
final class LeaderStepDownCommand implements Verb, Callable<Integer> {
    private final Globals globals;

    private boolean dryRun;

    LeaderStepDownCommand(Globals globals) {
        this.globals = globals;
    }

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
        return new LeadershipTransfer(globals, dryRun).to(null);
    }
}
