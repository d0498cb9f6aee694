package io.raftctl.log;

import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.offline.LogMaintenance;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * {@code raftctl log rebuild}: deletes a stopped node's damaged log. When the node starts again, it
 * fetches the log from the leader.
 */
final class LogRebuildCommand extends Verb implements Callable<Integer> {
    private Path directory = Path.of("");

    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Drops the damaged log of a stopped node, so that it gets it back from the others.",
                "The node keeps its identity, its vote and its sound snapshots. From"
                        + " its next start "
                        + "on it neither votes nor campaigns until it has caught up;"
                        + " until then the "
                        + "other voters must be a quorum. Rebuild one node at a time.",
                "Asks before. Exit code 6 when nothing is damaged, or there is no"
                        + " quorum of others; 9 "
                        + "when more than the log is lost: see 'raftctl member replace'.");
        syntax.option("--data-dir")
                .label("DIR")
                .about("the data directory of a node that is stopped")
                .required()
                .takes(Path.class, value -> directory = value);
        syntax.option("--dry-run")
                .about("say what would be done, and do nothing")
                .flag(on -> dryRun = on);
        syntax.examples(
                "raftctl log rebuild --data-dir /var/lib/raftd --dry-run",
                "raftctl log rebuild --data-dir /var/lib/raftd --yes");
    }

    /** The output of a rebuild or of its dry run. */
    private record RebuildDocument(LogMaintenance.Rebuild plan, boolean dryRun)
            implements Document {
        @Override
        public void text(TextPage page) {
            if (plan.whyUnchanged() != null) {
                page.line("unchanged: " + plan.node() + " " + plan.whyUnchanged());
                return;
            }
            page.line((dryRun ? "would drop" : "dropped") + " the log of " + plan.node() + ":");
            plan.dropped().forEach(file -> page.line("  " + file));
            page.line("it begins again "
                    + (plan.snapshotIndex() == null
                            ? "with index 1"
                            : "behind the snapshot at index " + plan.snapshotIndex()));
            if (!dryRun) {
                page.line("start the node: it votes again when it has caught up with the others");
            }
        }

        @Override
        public void json(Json json) {
            json.put("node", plan.node())
                    .put("changed", plan.whyUnchanged() == null && !dryRun)
                    .put("dryRun", dryRun)
                    .put("snapshotIndex", plan.snapshotIndex())
                    .strings("dropped", plan.dropped())
                    .strings("damage", plan.damage());
        }
    }

    @Override
    public Integer call() {
        try (LogMaintenance log = LogMaintenance.open(directory, dryRun)) {
            LogMaintenance.Rebuild plan = log.planRebuild();
            if (plan.whyUnchanged() == null && !dryRun) {
                globals()
                        .confirm(
                                "drop the log of " + plan.node() + " in " + directory,
                                plan.damage().toArray(String[]::new));
                Interrupts.holdOff(log::drop);
            }
            globals().output().print(new RebuildDocument(plan, dryRun));
            return 0;
        }
    }
}
