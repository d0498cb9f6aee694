package io.raftd.kv.apply;

import io.raftd.kv.command.AccountChange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Delete;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Declined.Cause;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.MvccCommand.Compact;
import io.raftd.kv.command.MvccCommand.Fenced;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.LimitHistory;
import io.raftd.kv.command.MvccCommand.Renew;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.LeaseAccess;

/**
 * Turns each command into the task that executes it. The task must run to its end before the next
 * command arrives.
 */
public record CommandTasks(KeySpace keys, Restores restores)
        implements Command.Handler<Task<CommandResult>> {
    public Task<CommandResult> start(Command command) {
        if (command.featureLevel() >= MvccCommand.LEVEL && !keys.keepsHistory()) {
            throw new IllegalStateException(
                    "entry " + keys.index() + " needs feature level " + command.featureLevel());
        }
        return command.accept(this);
    }

    @Override
    public Task<CommandResult> put(Put command) {
        return quota -> new KeyCommands(keys).put(command);
    }

    @Override
    public Task<CommandResult> delete(Delete command) {
        return quota -> new KeyCommands(keys).delete(command);
    }

    @Override
    public Task<CommandResult> compareAndSet(CompareAndSet command) {
        return quota -> new KeyCommands(keys).compareAndSet(command);
    }

    @Override
    public Task<CommandResult> increment(Increment command) {
        return quota -> new KeyCommands(keys).increment(command);
    }

    @Override
    public Task<CommandResult> begin(RestoreStep.Begin step) {
        return restores.begin(step);
    }

    @Override
    public Task<CommandResult> batch(RestoreStep.Batch step) {
        return restores.batch(step);
    }

    @Override
    public Task<CommandResult> commit(RestoreStep.Commit step) {
        return restores.commit(step);
    }

    @Override
    public Task<CommandResult> abort(RestoreStep.Abort step) {
        return restores.abort(step);
    }

    @Override
    public Task<CommandResult> transaction(Transaction transaction) {
        if (!transaction.isReadOnly()
                && (TransactionCost.oldestRead(transaction) <= keys.revision()
                        || TransactionCost.exceeds(transaction, keys, KeySpace.SMALL_REVISION))) {
            keys.hideChanges();
        }
        return new TransactionRun(keys, transaction);
    }

    @Override
    public Task<CommandResult> fenced(Fenced fenced) {
        Item lock = keys.get(fenced.key(), 0);
        return lock != null && lock.createRevision() == fenced.token()
                ? fenced.command().accept(this)
                : quota -> new Declined(Cause.LOCK_LOST, keys.revision());
    }

    @Override
    public Task<CommandResult> confined(MvccCommand.Confined confined) {
        LeaseAccess access = LeaseAccess.of(
                keys.leaseView(), confined.prefix(), confined.user(), keys.accounts());
        return confined.leases().stream().allMatch(access::mayChange)
                ? confined.command().accept(this)
                : quota -> new Declined(Cause.FOREIGN_LEASE, keys.revision());
    }

    @Override
    public Task<CommandResult> grant(Grant grant) {
        return quota -> new LeaseCommands(keys).grant(grant);
    }

    @Override
    public Task<CommandResult> renew(Renew renew) {
        return quota -> new LeaseCommands(keys).renew(renew, quota);
    }

    @Override
    public Task<CommandResult> revoke(Revoke revoke) {
        return new LeaseCommands(keys).revoke(revoke);
    }

    @Override
    public Task<CommandResult> expire() {
        return restores.notByClient(new LeaseCommands(keys).expire());
    }

    @Override
    public Task<CommandResult> advance(MvccCommand.Advance advance) {
        return quota -> {
            boolean reached = keys.revision() >= advance.revision();
            // A longer jump stands for the changes of another store, which a watch would miss.
            if (advance.revision() == keys.revision() + 1) {
                keys.history().noteEmpty(advance.revision());
            }
            if (!reached) {
                keys.skipTo(advance.revision());
            }
            return new Written(keys.revision(), reached, 0);
        };
    }

    @Override
    public Task<CommandResult> changeAccounts(AccountChange change) {
        return quota -> {
            quota.spend(4L * keys.accounts().heapBytes());
            return AccountEdit.apply(change, keys);
        };
    }

    @Override
    public Task<CommandResult> compact(Compact compact) {
        return quota -> {
            if (compact.revision() <= keys.oldestRevision()) {
                // If a trim came first, the client is still told that it has compacted.
                keys.history().forbidResumingBefore(compact.revision());
                return new Declined(Cause.COMPACTED, keys.oldestRevision());
            }
            if (compact.revision() > keys.revision()) {
                return new Declined(Cause.FUTURE_REVISION, keys.revision());
            }
            keys.history().compact(compact.revision());
            return new Written(keys.revision(), false, 0);
        };
    }

    @Override
    public Task<CommandResult> trimHistory(MvccCommand.TrimHistory trim) {
        return quota -> {
            keys.history().trim(Math.min(trim.revision(), keys.revision()));
            return new Written(keys.revision(), false, 0);
        };
    }

    @Override
    public Task<CommandResult> limitHistory(LimitHistory limit) {
        return quota -> {
            keys.history().setLimit(limit.bytes());
            return new Written(keys.revision(), false, 0);
        };
    }
}
