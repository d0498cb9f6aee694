package io.raftd.kv.apply;

import static java.util.Objects.requireNonNull;

import io.raftd.accounts.Accounts;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.NotRestored;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Abort;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.tree.Cell;
import io.raftd.kv.tree.StateHash;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Executes the steps of restores, and remembers the restore in progress and the last one. */
public final class Restores {
    private final KeySpace keys;
    private @Nullable Restored last;
    private @Nullable StagedRestore staging;

    /** The revision to which only the last import and expiring leases have led, or 0. */
    private long importedAt;

    /**
     * A committed restore.
     *
     * @param before the store's revision just before the commit, or 0 for an import
     */
    public record Restored(UUID id, long before) {
        /** The hash seed: "restored" in ASCII. */
        private static final long RESTORED_TAG = 0x726573746f726564L;

        public long hash() {
            return new StateHash(RESTORED_TAG)
                    .add(id.getMostSignificantBits())
                    .add(id.getLeastSignificantBits())
                    .add(before)
                    .end();
        }
    }

    public Restores(
            KeySpace keys,
            @Nullable Restored last,
            @Nullable StagedRestore staging,
            long importedAt) {
        this.importedAt = importedAt;
        this.keys = keys;
        this.last = last;
        this.staging = staging;
    }

    public @Nullable Restored last() {
        return last;
    }

    public @Nullable StagedRestore staging() {
        return staging;
    }

    public long importedAt() {
        return importedAt;
    }

    public long digest() {
        return (last == null ? 0 : last.hash())
                + (staging == null ? 0 : staging.hash())
                + importedAt;
    }

    /** Returns whether a client has changed a key. The start of the history takes revision 1. */
    public boolean isWrittenTo() {
        return keys.revision() > (keys.keepsHistory() ? 1 : 0) && keys.revision() != importedAt;
    }

    /** Returns a task whose changes do not keep another import from replacing the last one. */
    ResumableTask<CommandResult> notByClient(ResumableTask<CommandResult> task) {
        if (importedAt != keys.revision()) {
            return task;
        }
        return budget -> {
            CommandResult result = task.run(budget);
            importedAt = keys.revision();
            return result;
        };
    }

    /** Drops the restore in progress if it has expired by the given cluster time. */
    public void expire(long nowMs) {
        if (staging != null && staging.mark().expiresMs() <= nowMs) {
            abandon();
        }
    }

    private void abandon() {
        if (staging != null) {
            staging.table().tree().discard(staging.table().bytes());
            staging = null;
        }
    }

    ResumableTask<CommandResult> begin(Begin begin) {
        return _ -> {
            if (begin.bytes() > RestoreStep.MAX_BYTES) {
                return NotRestored.TOO_LARGE;
            }
            if (begin.isImport() && isWrittenTo()) {
                return new Declined(Declined.Cause.WRITTEN_TO, keys.revision());
            }
            boolean begun = staging != null && staging.begin().equals(begin);
            if (!begun) {
                abandon();
                staging = new StagedRestore(begin, keys.nowMs());
            }
            return done(begun);
        };
    }

    ResumableTask<CommandResult> batch(Batch batch) {
        return budget -> {
            StagedRestore staged = staged(batch.id());
            if (staged == null) {
                return NotRestored.NO_STAGING;
            }
            if (staged.has(batch)) {
                return done(true);
            }
            NotRestored rejection = staged.rejection(batch);
            if (rejection != null) {
                return rejection;
            }
            staged.add(batch, keys.nowMs());
            budget.spend((long) WorkBudget.KEY
                    * (batch.pairs().size() + batch.leases().size()));
            return done(false);
        };
    }

    ResumableTask<CommandResult> commit(Commit commit) {
        Restored previous = last;
        if (previous != null && previous.id.equals(commit.id())) {
            boolean imported = previous.before == 0 && importedAt > 0;
            return _ -> new Written(imported ? importedAt : previous.before + 1, true, 0);
        }
        StagedRestore staged = staged(commit.id());
        if (staged == null) {
            return _ -> NotRestored.NO_STAGING;
        }
        if (!staged.isComplete() || commit.accounts() != null && !staged.begin().isImport()) {
            return _ -> NotRestored.INCOMPLETE;
        }
        return staged.begin().isImport()
                ? _ -> adopt(staged, commit.accounts())
                : new Committing(staged);
    }

    private CommandResult adopt(StagedRestore staged, @Nullable Accounts accounts) {
        Declined.Cause refusal = accounts != null && accounts.isEnabled()
                ? AccountEdit.lackOfRoot(accounts.users())
                : null;
        // The importer cannot have meant to undo a protection that it has not seen.
        boolean unprotects =
                accounts != null && !accounts.isEnabled() && keys.accounts().isEnabled();
        if (refusal != null || unprotects || isWrittenTo()) {
            abandon();
            return new Declined(
                    refusal == null ? Declined.Cause.WRITTEN_TO : refusal, keys.revision());
        }
        last = new Restored(staged.begin().id(), 0);
        keys.adopt(staged.table(), staged.leases(), staged.begin().revision());
        if (accounts != null) {
            keys.setAccounts(accounts.replacing(keys.accounts()));
        }
        importedAt = keys.revision();
        staging = null;
        return done(false);
    }

    /** Adds the keys that have a lease to the staged keys, and then swaps the two tables. */
    private final class Committing implements ResumableTask<CommandResult> {
        private final StagedRestore staged;
        private LeaseTable.@Nullable Link link = keys.leases().linkAfter(0, new byte[0]);

        Committing(StagedRestore staged) {
            this.staged = staged;
        }

        @Override
        public @Nullable CommandResult run(WorkBudget budget) {
            while (link != null) {
                if (budget.isUsedUp()) {
                    return null;
                }
                budget.spend(WorkBudget.KEY + keep(link.key()));
                link = keys.leases().linkAfter(link.lease(), link.key());
            }
            last = new Restored(staged.begin().id(), keys.revision());
            keys.replace(staged.table());
            staging = null;
            return done(false);
        }

        /**
         * Copies a key, and returns its size. Clients see the same revisions as before, so locks
         * keep their holders and tokens.
         */
        private long keep(byte[] key) {
            Item old = requireNonNull(keys.get(key));
            long newBase = keys.revision();
            Cell kept = Cell.of(
                    key,
                    old.value(),
                    old.createRevision() - newBase,
                    old.modRevision() - newBase,
                    old.version(),
                    old.lease());
            staged.table().put(key, kept);
            return old.bytes();
        }
    }

    ResumableTask<CommandResult> abort(Abort abort) {
        return _ -> {
            boolean existed = staged(abort.id()) != null;
            if (existed) {
                abandon();
            }
            return done(existed);
        };
    }

    private @Nullable StagedRestore staged(UUID id) {
        return staging != null && staging.begin().id().equals(id) ? staging : null;
    }

    private Written done(boolean existed) {
        return new Written(keys.revision(), existed, 0);
    }
}
