package io.raftctl.undo;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterLog;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.offline.MemoryException;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.OutputFormat;
import io.raftctl.view.ClusterView;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code raftctl undo}: reverses what some log entries did to the keys. */
public final class UndoCommand extends Verb implements Callable<Integer> {
    private @Nullable String entries;
    private @Nullable String revisions;
    private String prefix = "";
    private List<String> by = List.of();
    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Reverse a wrong write, and keep the later ones",
                "Shows what the entries did, asks for confirmation, and writes each key back as it"
                        + " was. This works for puts, deletes, transactions, and the entry that"
                        + " commits a restore. 'raftctl log show' finds the entries.",
                "A key that was written since stays, also if that happens during the undo. An"
                        + " expiring key comes back if its lease still lives. A lock never does.",
                "Up to 127 keys change atomically, but Kubernetes' objects one by one.",
                "If the command stops partway, run it again.",
                "If the history no longer has the change, raftctl replays the log, which takes as"
                        + " much memory as a node's state.",
                "Exit code 7: no node reaches back to the entries.",
                "Exit code 11: only some of the keys were written back.");
        syntax.optionalParameter("INDEX")
                .about("index of the entry, or FROM..TO for several")
                .takes(String.class, value -> entries = value);
        syntax.option("--revision")
                .label("REVISION")
                .about("instead of INDEX, a revision from kv put or kv history, or FROM..TO;"
                        + " kv incr prints a value, not a revision")
                .takes(String.class, value -> revisions = value);
        syntax.option("--prefix")
                .label("PREFIX")
                .about("reverse only the changes of the keys with this prefix")
                .takes(String.class, value -> prefix = value);
        syntax.option("--by")
                .label("NAME")
                .about("reverse only the entries of this caller, or of this session")
                .takesAll(String.class, names -> by = names);
        SharedOptions.dryRun(syntax).flag(on -> dryRun = on);
        globals().fence().describe(syntax);
        syntax.examples(
                "raftctl undo 8214",
                "raftctl undo --revision 7730",
                "raftctl undo 8214..9000 --by web --prefix app/",
                "raftctl undo 8214 --dry-run -o wide");
    }

    @Override
    public Integer call() {
        IndexRange given = given();
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe =
                new ClusterProbe(globals().machine(), globals().clients().forBulk(), timeout)) {
            KeyRange keys = KeyRange.prefix(prefix.getBytes(StandardCharsets.UTF_8));

            ClusterView view = probe.view(Inquiry.STATUS);
            if (revisions == null && keepsHistory(view) && !globals().format().isJson()) {
                pointOutRevision(probe, given);
            }
            IndexRange range = revisions == null
                    ? given
                    : Revisions.entries(globals(), probe, keepsHistory(view), given);
            Undo undo = new Undo(globals(), probe, range, by, keys);
            UndoPlan plan = undo.plan(keepsHistory(view));
            UndoReport report = new UndoReport(
                    undo.mistake(),
                    revisions == null ? null : given,
                    plan,
                    ClusterLog.nowMs(view),
                    globals().format() == OutputFormat.WIDE);
            if (plan.reversed().isEmpty()) {
                report.lines().forEach(globals()::say);
                globals().output().print("unchanged", members(report, undo, false, List.of()));
                return 0;
            }
            ChangePlan change = new ChangePlan(report.question(), report.lines());
            if (change.confirmOrPrint(globals(), dryRun, members(report, undo, true, List.of()))) {
                if (globals().confirmation().isGiven() && !globals().format().isJson()) {
                    report.changes().forEach(globals()::say);
                }
                run(undo, plan.reversed().size());
                printResult(report, undo);
            }
            return 0;
        } catch (OutOfMemoryError e) {
            throw MemoryException.heapIsFull();
        }
    }

    private IndexRange given() {
        if (entries != null && revisions == null) {
            return IndexRange.parse(entries);
        }
        if (revisions != null && entries == null) {
            return IndexRange.parseRevisions(revisions);
        }
        throw entries == null
                ? Failure.usage("INDEX or --revision is missing")
                        .withNext(
                                Step.of("find the entry:").command("log", "show", "--since", "15m"))
                : Failure.usage("INDEX cannot be used with --revision")
                        .withNext("omit one of them");
    }

    /** An operator may have taken the number from {@code kv put}, which prints a revision. */
    private void pointOutRevision(ClusterProbe probe, IndexRange given) {
        long index = new History(probe.client()).indexOf(given.to());
        if (index > 0 && index != given.to()) {
            globals()
                    .say("Taking " + given + " as an index; for a revision, as kv put prints it,"
                            + " write --revision " + given);
        }
    }

    private static boolean keepsHistory(ClusterView view) {
        return view.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .anyMatch(status -> status.getCoordination().getHistoryLimitBytes() > 0);
    }

    private void run(Undo undo, long keys) {
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts;
                ProgressReporter progress = globals().progress()) {
            undo.run(done -> {
                if (done < keys) {
                    progress.show(done, keys, "Writing key " + done + " of " + keys);
                }
            });
        } catch (CodedException e) {
            if (undo.writes() == 0) {
                throw e;
            }
            throw new Failure(
                            ErrorCode.PARTLY_DONE,
                            "the undo stopped after about " + undo.reversed() + " of "
                                    + Phrases.count(keys, "key"),
                            Failure.of(e).endpoints())
                    .withDetails(List.of(String.valueOf(e.getMessage())))
                    .withNext("remove the cause, and run this command again");
        }
    }

    private void printResult(UndoReport report, Undo undo) {
        List<String> lines = new ArrayList<>(List.of(report.result(undo.writes())));
        report.leftOut().forEach(line -> lines.add("  " + line));
        List<String> inverse = undo.inverse();
        if (!inverse.isEmpty()) {
            lines.add("  to reverse " + (report.isRepetition() ? "only this run" : "this") + ": "
                    + SuggestedCommands.of(globals()).address(Step.run(inverse)));
        }
        globals()
                .output()
                .print(Document.lines(lines, members(report, undo, undo.reversed() > 0, inverse)));
    }

    private Consumer<Json> members(
            UndoReport report, Undo undo, boolean changes, List<String> inverse) {
        return json -> {
            report.json(json);
            json.change(dryRun, changes).put("writes", undo.writes()).strings("inverse", inverse);
        };
    }
}
