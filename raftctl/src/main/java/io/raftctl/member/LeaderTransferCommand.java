package io.raftctl.member;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl leader transfer} transfers leadership to a given voter, or by default to the most
 * up-to-date follower.
 */
final class LeaderTransferCommand extends Verb implements Callable<Integer> {
    private @Nullable String target;
    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Hands leadership to a voter, and prints who leads then.");
        syntax.optionalParameter("ID")
                .about("id or address; without, the follower that is furthest")
                .takes(String.class, value -> target = value);
        syntax.option("--dry-run")
                .about("say what would be done, and do nothing")
                .flag(on -> dryRun = on);
        syntax.examples("raftctl leader transfer n2", "raftctl leader transfer --dry-run");
    }

    @Override
    public Integer call() {
        return new LeadershipTransfer(globals(), dryRun).to(target);
    }
}
