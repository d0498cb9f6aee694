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
public record CommandDispatcher(KeySpace keys, Restores restores) {
    public ResumableTask<CommandResult> start(Command command) {
        if (command instanceof MvccCommand && !keys.keepsHistory()) {
            throw new IllegalStateException(
                    "entry " + keys.index() + " needs feature level " + MvccCommand.LEVEL);
        }
        return switch (command) {
            case Put put -> _ -> new KeyCommands(keys).put(put);
            case Transaction transaction -> transaction(transaction);
            case Delete delete -> _ -> new KeyCommands(keys).delete(delete);
            case CompareAndSet swap -> _ -> new KeyCommands(keys).compareAndSet(swap);
            case Increment increment -> _ -> new KeyCommands(keys).increment(increment);
            case Fenced fenced -> fenced(fenced);
            case MvccCommand.Confined confined -> confined(confined);
            case Grant grant -> _ -> new LeaseCommands(keys).grant(grant);
            case Renew renew -> budget -> new LeaseCommands(keys).renew(renew, budget);
            case Revoke revoke -> new LeaseCommands(keys).revoke(revoke);
            case MvccCommand.Expire() -> restores.notByClient(new LeaseCommands(keys).expire());
            case MvccCommand.Advance(long revision) -> _ -> advance(revision);
            case Compact(long revision) -> _ -> compact(revision);
            case MvccCommand.TrimHistory(long revision) ->
                _ -> {
                    keys.retention().trim(Math.min(revision, keys.revision()));
                    return new Written(keys.revision(), false, 0);
                };
            case LimitHistory(long bytes) ->
                _ -> {
                    keys.retention().setLimit(bytes);
                    return new Written(keys.revision(), false, 0);
                };
            case AccountChange change ->
                budget -> {
                    budget.spend(4L * keys.accounts().heapBytes());
                    return AccountEdit.apply(change, keys);
                };
            case RestoreStep.Begin step -> restores.begin(step);
            case RestoreStep.Batch step -> restores.batch(step);
            case RestoreStep.Commit step -> restores.commit(step);
            case RestoreStep.Abort step -> restores.abort(step);
        };
    }

    private ResumableTask<CommandResult> transaction(Transaction transaction) {
        if (!transaction.isReadOnly()
                && (TransactionCost.oldestRead(transaction) <= keys.revision()
                        || TransactionCost.exceeds(transaction, keys, KeySpace.SMALL_REVISION))) {
            keys.hideChanges();
        }
        return new TransactionRun(keys, transaction);
    }

    private ResumableTask<CommandResult> fenced(Fenced fenced) {
        Item lock = keys.get(fenced.key(), 0);
        return lock != null && lock.createRevision() == fenced.token()
                ? start(fenced.command())
                : _ -> new Declined(Cause.LOCK_LOST, keys.revision());
    }

    private ResumableTask<CommandResult> confined(MvccCommand.Confined confined) {
        LeaseAccess access = LeaseAccess.of(
                keys.leaseView(), confined.prefix(), confined.user(), keys.accounts());
        return confined.leases().stream().allMatch(access::mayChange)
                ? start(confined.command())
                : _ -> new Declined(Cause.FOREIGN_LEASE, keys.revision());
    }

    private CommandResult advance(long revision) {
        boolean reached = keys.revision() >= revision;
        // A longer jump stands for the changes of another store, which a watch would miss.
        if (revision == keys.revision() + 1) {
            keys.retention().noteEmpty(revision);
        }
        if (!reached) {
            keys.skipTo(revision);
        }
        return new Written(keys.revision(), reached, 0);
    }

    private CommandResult compact(long revision) {
        if (revision <= keys.oldestRevision()) {
            // If a trim came first, the client is still told that it has compacted.
            keys.retention().forbidResumingBefore(revision);
            return new Declined(Cause.COMPACTED, keys.oldestRevision());
        }
        if (revision > keys.revision()) {
            return new Declined(Cause.FUTURE_REVISION, keys.revision());
        }
        keys.retention().compact(revision);
        return new Written(keys.revision(), false, 0);
    }
}
