package io.raftctl.recover;

import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.recover.RecoverApply.Step;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * {@code raftctl recover apply}: applies a recovery plan to the data directory of a node that
 * survived a loss of quorum.
 */
final class RecoverApplyCommand extends Verb implements Callable<Integer> {
    private Path file = Path.of("");

    private Path directory = Path.of("");

    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Carries a plan out on a survivor's host. Asks before.",
                "The chosen survivor becomes the only voter of a new cluster, with all that it",
                "had; its old directory moves aside, like that of every other survivor, who can",
                "then join. Nothing is deleted. Run again after a crash, it goes on; 'unchanged'",
                "when all is done.",
                "Exit code 6: the node runs, or the directory is not as it was surveyed; 7: there",
                "is none.");
        syntax.parameter("PLAN")
                .about("what plan has written")
                .takes(Path.class, value -> file = value);
        syntax.option("--data-dir")
                .label("DIR")
                .about("the data directory of a survivor")
                .required()
                .takes(Path.class, value -> directory = value);
        syntax.option("--dry-run")
                .about("say what would be done, and do nothing")
                .flag(on -> dryRun = on);
        syntax.examples(
                "raftctl recover apply plan --data-dir /var/lib/raftd --dry-run",
                "raftctl recover apply plan --data-dir /var/lib/raftd",
                "sudo -u raftd raftctl recover apply plan --data-dir /var/lib/raftd --yes");
    }

    @Override
    public Integer call() {
        PlanFile plan = PlanFile.read(file);
        try (RecoverApply recovery = RecoverApply.open(plan.instructions(), directory)) {
            ApplyDocument document = new ApplyDocument(plan, recovery, dryRun);
            if (!dryRun && recovery.step() != Step.NOTHING) {
                globals().confirm(document.action(), document.consequences());
                Interrupts.holdOff(recovery::execute);
            }
            globals().output().print(document);
        }
        return 0;
    }
}
