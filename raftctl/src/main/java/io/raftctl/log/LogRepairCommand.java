package io.raftctl.log;

import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.offline.LogMaintenance;
import io.raftctl.offline.LogMaintenance.TornTail;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** {@code raftctl log repair}: removes an incomplete write from the end of a stopped node's log. */
final class LogRepairCommand extends Verb implements Callable<Integer> {
    private Path directory = Path.of("");

    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Cuts the torn end off a stopped node's log: a write that a crash cut short, on "
                        + "which nobody relies. The next start of the node would do the same.",
                "Asks before. Exit code 9 when the log is damaged, which no repair mends: see "
                        + "'raftctl log rebuild'.");
        syntax.option("--data-dir")
                .label("DIR")
                .about("the data directory of a node that is stopped")
                .required()
                .takes(Path.class, value -> directory = value);
        syntax.option("--dry-run")
                .about("say what would be done, and do nothing")
                .flag(on -> dryRun = on);
        syntax.examples(
                "raftctl log repair --data-dir /var/lib/raftd --dry-run",
                "raftctl log repair --data-dir /var/lib/raftd --yes");
    }

    @Override
    public Integer call() {
        try (LogMaintenance log = LogMaintenance.open(directory, dryRun)) {
            LogMaintenance.Repair plan = log.planRepair();
            TornTail torn = plan.torn();
            if (torn != null && !dryRun) {
                globals().confirm("cut " + describeCut(torn), torn.file() + ": " + torn.reason());
                Interrupts.holdOff(log::cut);
            }
            print(plan.node(), torn);
            return 0;
        }
    }

    private static String describeCut(TornTail torn) {
        return torn.file() + " at offset " + torn.offset() + ", and with that index "
                + torn.firstLost() + " and what follows";
    }

    private void print(@Nullable String node, @Nullable TornTail torn) {
        String line =
                torn == null ? "unchanged" : (dryRun ? "would cut " : "cut ") + describeCut(torn);
        globals()
                .output()
                .print(
                        line,
                        json -> json.put("node", node)
                                .put("changed", torn != null && !dryRun)
                                .put("dryRun", dryRun)
                                .put("file", torn == null ? null : torn.file())
                                .put("offset", torn == null ? null : (Long) torn.offset())
                                .put("firstLost", torn == null ? null : (Long) torn.firstLost()));
    }
}
