package io.raftctl.backup.etcd;

import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.storage.files.RestoreBatches;
import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.past.RestoreSteps;
import io.raftctl.storage.past.StateSpace;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.RestoreStep;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Restore;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the contents of raftd with a snapshot of etcd, revisions included. The cluster stages
 * the keys, checks them against the digest that this class announces, and shows all of them at
 * once.
 */
record ExactImport(Globals globals, EtcdSnapshot source, ImportTarget target, RestoreSteps steps) {
    /** Imports. {@code origin} is the snapshot, or the etcd that sent it. */
    ImportReport run(KeySource origin, boolean dryRun) {
        RestoreTotals totals = new RestoreTotals();
        List<RestoreStep.Lease> leases = new ArrayList<>();
        source.leases().forEach((id, ttlMs) -> leases.add(new RestoreStep.Lease(id, ttlMs)));
        leases.forEach(totals::add);
        KeyComparison comparison = check(totals);
        AccountList present = target.accounts();
        AccountList accounts =
                EtcdAccounts.replaces(source.accounts(), present) ? source.accounts() : null;
        if (accounts != null) {
            EtcdAccounts.check(accounts);
        }
        long replaced = comparison.different.count() + comparison.onlyInTarget.count();
        long revision = Math.max(
                source.revision(),
                target.revision() + (comparison.isComplete() && replaced == 0 ? 0 : 1));
        if (dryRun) {
            StateSpace space = target.space();
            space.checkUpload(totals);
            space.report(globals, comparison.size.bytes());
        } else {
            confirm(comparison, accounts == null ? AccountList.getDefaultInstance() : present);
            revision = send(totals, leases, accounts);
            globals.invocation().changed();
        }
        List<String> notes = notes(revision, present, accounts);
        if (!dryRun && replaced > 0) {
            notes.add(
                    0,
                    "Replaced the previous import: overwrote " + comparison.different
                            + " and deleted " + comparison.onlyInTarget);
        }
        return new ImportReport(
                dryRun,
                true,
                dryRun ? 0 : source.count(),
                source.revision(),
                LatestRevision.ofEtcd(origin, source),
                dryRun ? comparison : comparison.afterReplacing(),
                new ImportReport.Method(true, revision, leases.size(), accounts, notes));
    }

    private KeyComparison check(RestoreTotals totals) {
        Consumer<KeyValue> each = source.meter(globals, "Checking")
                .andThen(target::checkSize)
                .andThen(item -> totals.add(pair(item)));
        return KeyComparison.ofExactImport(source, target.keys(), each);
    }

    private void confirm(KeyComparison comparison, AccountList replaced) {
        List<String> lost = new ArrayList<>();
        if (comparison.different.count() + comparison.onlyInTarget.count() > 0) {
            lost.add("the keys from the previous import");
        }
        if (!EtcdAccounts.isEmpty(replaced)) {
            lost.add(EtcdAccounts.count(replaced));
        }
        if (!lost.isEmpty()) {
            globals.confirmation()
                    .ask(
                            "Replace " + String.join(", and ", lost) + " in raftd?",
                            comparison.lines().toArray(String[]::new));
        }
    }

    private long send(
            RestoreTotals totals, List<RestoreStep.Lease> leases, @Nullable AccountList accounts) {
        Restore.Commit.Builder commit = Restore.Commit.newBuilder();
        if (accounts != null) {
            commit.setAccounts(accounts);
        }
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts) {
            stage(totals, leases, source.meter(globals, "Sending"));
            return steps.commit(Request.newBuilder(), commit, cause -> unknown(cause, accounts));
        } catch (Failure e) {
            throw e.code() == ErrorCode.COMPARE_FAILED
                    ? e.withNext("import into a new cluster, or add --merge to merge the data")
                    : e;
        }
    }

    private void stage(
            RestoreTotals totals, List<RestoreStep.Lease> leases, Consumer<KeyValue> progress) {
        try {
            steps.begin(totals, source.revision());
            steps.sendLeases(leases);
            RestoreBatches batches = new RestoreBatches(steps::send);
            for (KeyCursor<KeyValue> keys = source.keys(); keys.peek() != null; ) {
                KeyValue item = keys.advance();
                batches.add(pair(item));
                progress.accept(item);
            }
            batches.flush();
        } catch (RuntimeException e) {
            throw steps.abort(e);
        }
    }

    private static RestoreStep.Pair pair(KeyValue item) {
        return new RestoreStep.Pair(
                item.getKey().toByteArray(),
                item.getValue().toByteArray(),
                new RestoreStep.Origin(
                        item.getCreateRevision(),
                        item.getModRevision(),
                        item.getVersion(),
                        item.getLease()));
    }

    private static Failure unknown(Failure failure, @Nullable AccountList accounts) {
        Step again = GeneralSteps.RUN_AGAIN;
        return accounts != null && accounts.getEnabled()
                ? failure.withNext(
                        again,
                        Step.note("if the import took effect, you must now log in to"
                                + " raftd as etcd's root user:"
                                + " set RAFTCTL_USER and RAFTCTL_PASSWORD"))
                : failure.withNext(again);
    }

    private List<String> notes(long revision, AccountList present, @Nullable AccountList accounts) {
        List<String> notes = new ArrayList<>();
        if (revision > source.revision()) {
            notes.add("raftd is at revision " + revision + ", ahead of etcd, because raftd's"
                    + " revision cannot decrease; watchers must read their keys again");
        }
        if (accounts == null && !EtcdAccounts.isEmpty(source.accounts())) {
            notes.add("warning: the import leaves out etcd's "
                    + EtcdAccounts.count(source.accounts())
                    + ", because authentication is on in raftd but off in etcd");
        } else if (accounts == null && !EtcdAccounts.isEmpty(present)) {
            notes.add("raftd keeps its " + EtcdAccounts.count(present));
        }
        if (accounts != null && !EtcdAccounts.isEmpty(present)) {
            notes.add("warning: etcd's users and roles replace raftd's "
                    + EtcdAccounts.count(present));
        }
        if (accounts != null && accounts.getEnabled() && !present.getEnabled()) {
            notes.add("The import enables authentication, so raftctl must log in too: set"
                    + " RAFTCTL_USER and RAFTCTL_PASSWORD");
        }
        return notes;
    }
}
