package io.raftctl.backup.recover;

import io.raftctl.backup.recover.RecoverApply.Action;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.storage.files.InputFile;

import java.nio.file.Path;

/**
 * {@code raftctl recover apply}: applies a recovery plan to the data directory of a node that
 * survived a loss of quorum.
 */
final class RecoverApplyCommand extends Verb {
    private final Value<Path> file = syntax.path(
                    "PLAN", "file written by 'recover plan', or - for stdin")
            .required();
    private final Value<Path> directory = SharedOptions.dataDirectory(
                    syntax, "the data directory of a surviving node")
            .required();
    private final Flag dryRun = SharedOptions.dryRun(syntax);

    RecoverApplyCommand() {
        super(Effect.CHANGES_LOCAL, """
                Create the new cluster from the plan
                A survivor is a node whose survey you gave to 'recover plan'. Run this command first
                on the survivor that the plan chose, and then on every other survivor. The command
                asks for confirmation.
                The chosen node keeps its keys and becomes the only voter of a new cluster.
                The other survivors can then join that cluster.
                The command keeps each node's old data in a folder inside DIR, and deletes nothing.
                If the command is interrupted, run it again to continue.
                It prints 'unchanged' if the plan has been applied already.
                Exit code 6: the node is running, or DIR does not match its survey.
                Exit code 7: PLAN or DIR does not exist.
                Exit code 9: PLAN is incomplete or was edited, or DIR has been damaged since the
                survey.
                $ raftctl recover apply rescue.plan --data-dir /var/lib/raftd --dry-run
                $ raftctl recover apply rescue.plan --data-dir /var/lib/raftd
                $ sudo -u raftd raftctl recover apply rescue.plan --data-dir /var/lib/raftd -y
                """);
    }

    @Override
    protected void run() {
        PlanFile plan =
                PlanFile.read(new InputFile(file.get(), globals().console().in()));
        try (RecoverApply recovery =
                RecoverApply.open(plan, directory.get(), globals().progress(), dryRun.isSet())) {
            ApplyDocument document = new ApplyDocument(plan, recovery, dryRun.isSet());
            if (!dryRun.isSet() && recovery.action() != Action.NOTHING) {
                globals()
                        .confirmation()
                        .ask(document.question(), document.consequences().toArray(String[]::new));
                if (globals().confirmation().isGiven() && !globals().format().isJson()) {
                    document.consequences().forEach(globals()::say);
                }
                Interrupts.holdOff(recovery::execute);
                globals().invocation().changed();
            }
            print(document);
            if (recovery.action() == Action.NOTHING && !globals().format().isJson()) {
                globals().say("The plan has already been applied to " + recovery.node());
            }
        }
    }
}
