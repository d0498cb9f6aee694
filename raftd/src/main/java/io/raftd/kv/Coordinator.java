package io.raftd.kv;

import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.kv.LeaseTable.Granted;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.CoordinationCommand;
import io.raftd.kv.command.CoordinationCommand.Compact;
import io.raftd.kv.command.CoordinationCommand.Fenced;
import io.raftd.kv.command.CoordinationCommand.Grant;
import io.raftd.kv.command.CoordinationCommand.LimitHistory;
import io.raftd.kv.command.CoordinationCommand.Renew;
import io.raftd.kv.command.CoordinationCommand.Revoke;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Declined.Cause;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.command.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * Executes a {@link CoordinationCommand} on the key-value store. Such a command runs a transaction,
 * manages leases (timers that delete keys), or manages the history of changes.
 */
record Coordinator(Items items) implements CoordinationCommand.Visitor<CommandResult> {
    /**
     * The maximum number of expired leases that one {@code Expire} command removes. The number must
     * be the same on all replicas, because it affects the replicated state.
     */
    static final int EXPIRED_PER_ENTRY = 256;

    @Override
    public CommandResult transaction(Transaction transaction) {
        return (CommandResult) new TransactionRun(items).run(transaction);
    }

    @Override
    public CommandResult fenced(Fenced fenced) {
        Item lock = items.item(fenced.key());
        return lock != null && lock.createRevision() == fenced.token()
                ? fenced.command().accept(items)
                : declined(Cause.LOCK_LOST);
    }

    @Override
    public CommandResult grant(Grant grant) {
        if (items.leases().get(grant.id()) != null) {
            return declined(Cause.LEASE_EXISTS);
        }
        long id = grant.id() == 0 ? items.unusedLeaseId() : grant.id();
        items.leases().start(id, grant.ttlMs(), false);
        return new Written(items.revision(), false, id);
    }

    @Override
    public CommandResult renew(Renew renew) {
        List<LeaseInfo> renewed = new ArrayList<>();
        for (long id : renew.ids()) {
            Granted lease = items.leases().get(id);
            if (lease != null) {
                items.leases().start(id, lease.ttlMs(), lease.implicit());
                renewed.add(new LeaseInfo(id, lease.ttlMs(), lease.ttlMs(), List.of()));
            }
        }
        return new CommandResult.Renewed(items.revision(), renewed);
    }

    @Override
    public CommandResult revoke(Revoke revoke) {
        if (items.leases().get(revoke.id()) == null) {
            return declined(Cause.LEASE_NOT_FOUND);
        }
        List<byte[]> keys = items.leases().keysOf(revoke.id());
        KeyRange allowed = KeyRange.prefix(revoke.prefix());
        for (byte[] key : keys) {
            if (!allowed.contains(key) && !LockKeys.belongsTo(key, revoke.prefix())) {
                return declined(Cause.OUTSIDE_PREFIX);
            }
        }
        items.leases().remove(revoke.id());
        delete(keys);
        return done();
    }

    @Override
    public CommandResult expire() {
        for (int i = 0; i < EXPIRED_PER_ENTRY; i++) {
            Granted overdue = items.leases().pollOverdue();
            if (overdue == null) {
                break;
            }
            delete(items.leases().keysOf(overdue.id()));
        }
        return done();
    }

    private void delete(List<byte[]> keys) {
        keys.forEach(items::remove);
        items.endRevision();
    }

    @Override
    public CommandResult compact(Compact compact) {
        if (compact.revision() <= items.oldestRevision()) {
            return new Declined(Cause.COMPACTED, items.oldestRevision());
        }
        if (compact.revision() > items.revision()) {
            return declined(Cause.FUTURE_REVISION);
        }
        items.history().compact(compact.revision());
        return done();
    }

    @Override
    public CommandResult limitHistory(LimitHistory limit) {
        items.history().setLimit(limit.bytes());
        items.history().trim();
        return done();
    }

    private Written done() {
        return new Written(items.revision(), false, 0);
    }

    private Declined declined(Cause cause) {
        return new Declined(cause, items.revision());
    }
}
