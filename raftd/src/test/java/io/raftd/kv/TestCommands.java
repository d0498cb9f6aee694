package io.raftd.kv;

import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;

import java.util.List;
import java.util.UUID;

/** Builds commands that the daemon only decodes from its clients' requests. */
public final class TestCommands {
    private TestCommands() {}

    public static Transaction unconditional(TransactionOp... operations) {
        return new Transaction(List.of(), List.of(operations), List.of());
    }

    /** Returns the command that starts a restore of the counted items. */
    public static RestoreStep.Begin restoreOf(RestoreTotals totals, UUID id) {
        return new RestoreStep.Begin(id, totals.items(), totals.bytes(), totals.digest());
    }

    /** Returns the command that starts an import from a store at this revision. */
    public static RestoreStep.Begin importOf(RestoreTotals totals, UUID id, long revision) {
        return new RestoreStep.Begin(id, totals.items(), totals.bytes(), totals.digest(), revision);
    }
}
