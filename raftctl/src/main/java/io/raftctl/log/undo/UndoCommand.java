package io.raftctl.log.undo;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cli.Option;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.storage.files.MemoryException;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.past.ChangeHistory;
import io.raftctl.storage.past.Revisions;
import io.raftctl.storage.past.SizeChange;
import io.raftctl.storage.past.StateSpace;
import io.raftctl.storage.remote.ClusterLog;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** {@code raftctl undo}: reverses what some log entries did to the keys. */
public final class UndoCommand extends Verb {
    private final Option<String> bare =
            syntax.text("INDEX", "short for --index; use --index in scripts");
    private final Option<String> entries =
            syntax.text("--index INDEX", "log index of the entry to undo, or a range FROM..TO");
    private final Option<String> revisions = syntax.text("--revision REVISION", """
            revision of the write to undo, or a range FROM..TO. kv put and kv history print
            revisions, but kv incr prints a value
            """);
    private final Value<String> prefix =
            syntax.text("--prefix PREFIX", """
            reverse only the changes to the keys with this prefix
            """).narrowing().orElse("");
    private final Value<List<String>> by =
            syntax.text("--by NAME", """
            reverse only the writes made by the client or session NAME
            """).narrowing().repeatable();
    private final Flag dryRun = SharedOptions.dryRun(syntax);

    public UndoCommand() {
        super(Effect.CHANGES_KEYS, """
                Reverse a wrong write, and keep the later ones
                Shows what the specified log entries changed, asks for confirmation, and reverts
                each key to its previous state. This works for puts, deletes, transactions, and the
                entry that commits a restore. Use 'raftctl log show' to find the entries.
                A key that was changed later is left as it is, even if that happens during the undo.
                A key with a TTL is restored with its remaining TTL. Locks are never restored.
                An undo of up to 128 keys is atomic, except that Kubernetes objects are written one
                by one.
                If the command stops partway, run it again.
                If the change has been compacted, or a key's lease no longer exists, raftctl replays
                the log. To do so, it needs enough memory to hold all of a node's data.
                Exit code 6: later writes leave nothing to undo, or you passed --yes with a
                number that could be either an index or a revision (use --index or --revision).
                Exit code 7: the entries are too old, and no node has them any more.
                Exit code 11: only some of the keys were written back.
                $ raftctl undo --index 8214
                $ raftctl undo --revision 7730
                $ raftctl undo --index 8214..9000 --by web --prefix app/
                $ raftctl undo --index 8214 --dry-run -o wide
                """);
    }

    @Override
    protected void run() {
        IndexRange given = given();
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe =
                new ClusterProbe(globals().machine(), globals().clients().forBulk(), timeout)) {
            KeyRange keys = KeyRange.prefix(prefix.get().getBytes(StandardCharsets.UTF_8));

            ClusterView view = probe.view(Inquiry.STATUS);
            if (bare.get() != null) {
                checkUnambiguous(probe, given);
            }
            IndexRange range = revisions.get() == null ? given : entriesOf(probe, given);
            Undo undo = new Undo(globals(), probe, range, by.get(), keys);
            UndoPlan plan = undo.plan();
            UndoReport report = new UndoReport(
                    undo.mistake(),
                    revisions.get() == null ? null : given,
                    plan,
                    ClusterLog.nowMs(view),
                    globals().format() == OutputFormat.WIDE);
            if (plan.reversed().isEmpty()) {
                undo.checkComplete();
                if (!plan.leftOut(Reversal.Obstacle.WRITTEN_SINCE).isEmpty()
                        && !undo.hasRunBefore()) {
                    throw report.blocked(prefix.get());
                }
                report.lines().forEach(globals()::say);
                print("unchanged", members(report, undo, false, List.of()));
                return;
            }
            ChangePlan change = new ChangePlan(report.question(), report.lines());
            if (change.confirmOrPrint(
                    globals(), dryRun.isSet(), members(report, undo, true, List.of()))) {
                if (globals().confirmation().isGiven() && !globals().format().isJson()) {
                    report.changes().forEach(globals()::say);
                }
                run(undo, plan.reversed().size());
                printResult(report, undo);
                undo.checkComplete();
            } else {
                SizeChange size = new SizeChange();
                plan.reversed().forEach(reversal -> reversal.addTo(size));
                StateSpace.of(Store.of(probe.client())).report(globals(), size.bytes());
            }
            return;
        } catch (OutOfMemoryError e) {
            throw MemoryException.heapIsFull();
        }
    }

    private IndexRange given() {
        List<String> named = Stream.of(bare.get(), entries.get(), revisions.get())
                .filter(Objects::nonNull)
                .toList();
        if (named.isEmpty()) {
            throw Failure.usage("--index or --revision is missing")
                    .withNext(Step.of("find the entry:").command("log", "show", "--since", "15m"));
        }
        if (named.size() > 1) {
            throw Failure.usage("only one of INDEX, --index and --revision can be given")
                    .withNext("omit the others");
        }
        return revisions.get() == null
                ? IndexRange.parse(named.getFirst())
                : IndexRange.parseRevisions(revisions.get());
    }

    private IndexRange entriesOf(ClusterProbe probe, IndexRange given) {
        Revisions search = new Revisions(globals(), probe);
        return new IndexRange(search.indexOf(given.from()), search.indexOf(given.to()));
    }

    /**
     * A bare number may come from {@code kv put}, which prints a revision. A person sees the plan
     * before anything changes, but a script does not.
     */
    private void checkUnambiguous(ClusterProbe probe, IndexRange given) {
        if (!new ChangeHistory(probe.client()).mayBeOtherWrites(given.from(), given.to())) {
            return;
        }
        if (globals().confirmation().isGiven()) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            given + " is ambiguous: it could be an index or a revision")
                    .unchanged()
                    .withNext(
                            "for a revision, as printed by kv put, use --revision " + given,
                            "for an index, as printed by log show, use --index " + given);
        }
        if (!globals().format().isJson()) {
            globals()
                    .say("Treating " + given
                            + " as an index; for a revision, as printed by kv put, use --revision "
                            + given);
        }
    }

    private void run(Undo undo, long keys) {
        ProgressReporter progress = globals().progress();
        Job.inSteps(
                () -> {
                    undo.run(done ->
                            progress.show(done, keys, "Writing key " + done + " of " + keys));
                    return undo;
                },
                () -> undo.writes() == 0
                        ? null
                        : "the undo stopped after about " + undo.reversed() + " of "
                                + Phrases.count(keys, "key"));
    }

    private void printResult(UndoReport report, Undo undo) {
        List<String> lines = new ArrayList<>(List.of(report.result(undo.writes())));
        report.leftOut().forEach(line -> lines.add("  " + line));
        List<String> inverse = undo.inverse();
        if (!inverse.isEmpty()) {
            lines.add("  to reverse " + (report.isRepetition() ? "only this run" : "this") + ": "
                    + SuggestedCommands.of(globals()).address(Step.run(inverse)));
        }
        print(Document.lines(lines, members(report, undo, undo.reversed() > 0, inverse)));
    }

    private Consumer<Json> members(
            UndoReport report, Undo undo, boolean changes, List<String> inverse) {
        return json -> {
            report.json(json);
            json.change(dryRun.isSet(), changes)
                    .put("writes", undo.writes())
                    .strings("inverse", inverse);
        };
    }
}
