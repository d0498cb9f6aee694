package io.raftctl.log;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Flag;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.storage.files.LogMaintenance;
import io.raftctl.storage.files.LogMaintenance.TornTail;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code raftctl log repair}: removes an incomplete write from the end of a stopped node's log. */
final class LogRepairCommand extends Verb {
    private final Value<Path> directory = SharedOptions.dataDirectory(syntax).required();
    private final Flag dryRun = SharedOptions.dryRun(syntax);

    LogRepairCommand() {
        super(Effect.CHANGES_LOCAL, """
                Remove an incomplete write after a crash
                Run this on a stopped node. It asks for confirmation.
                A crash can leave the last write incomplete (torn). The node never acknowledged that
                write, so removing it loses no data.
                raftd also removes a torn write automatically when it starts.
                Exit code 9: the log is damaged, not just torn; see 'raftctl log rebuild'.
                $ raftctl log repair --data-dir /var/lib/raftd --dry-run
                $ raftctl log repair --data-dir /var/lib/raftd --yes
                """);
    }

    @Override
    protected void run() {
        try (LogMaintenance log =
                LogMaintenance.open(directory.get(), globals().progress(), dryRun.isSet())) {
            LogMaintenance.Repair plan = log.planRepair();
            TornTail torn = plan.torn();
            if (torn != null) {
                new ChangePlan(
                                "Remove the torn write? It was never acknowledged.",
                                consequences(torn))
                        .carryOut(globals(), dryRun.isSet(), log::cut);
            }
            print(new RepairDocument(plan.node(), torn, dryRun.isSet()));
            if (torn == null && !globals().format().isJson()) {
                globals().say("The log has no torn write");
            }
        }
    }

    private static List<String> consequences(TornTail torn) {
        return List.of(
                "Now    " + torn.file() + " has a torn write at offset " + torn.offset(),
                "After  the log ends at index " + (torn.firstLost() - 1));
    }

    /** The output of a repair or of its dry run. */
    private record RepairDocument(
            @Nullable String node, @Nullable TornTail torn, boolean dryRun) implements Document {
        @Override
        public void text(TextPage page) {
            if (torn == null) {
                page.line("unchanged");
            } else if (dryRun) {
                consequences(torn).forEach(page::line);
            } else {
                page.line(
                        "Removed the torn write; the log ends at index " + (torn.firstLost() - 1));
            }
        }

        @Override
        public void json(Json json) {
            json.put("node", node)
                    .change(dryRun, torn != null)
                    .put("file", torn == null ? null : torn.file())
                    .put("offset", torn == null ? null : (Long) torn.offset())
                    .put("firstLost", torn == null ? null : (Long) torn.firstLost());
        }
    }
}
