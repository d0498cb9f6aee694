package io.raftd.kv.apply;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Declined.Cause;
import io.raftd.kv.command.MvccCommand.Expire;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.Renew;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.LeaseTable.Granted;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes the commands that grant, renew, revoke and expire leases. */
record LeaseCommands(KeySpace keys) {
    private static final byte[] NO_KEY = {};

    CommandResult grant(Grant grant) {
        if (keys.leases().get(grant.id()) != null) {
            return new Declined(Cause.LEASE_EXISTS, keys.revision());
        }
        long id = grant.id() == 0 ? keys.unusedLeaseId() : grant.id();
        keys.leases().start(id, grant.ttlMs(), false, grant.owner());
        return new Written(keys.revision(), false, id);
    }

    CommandResult renew(Renew renew, WorkBudget budget) {
        List<LeaseInfo> renewed = new ArrayList<>();
        for (long id : renew.ids()) {
            budget.spend(WorkBudget.KEY);
            Granted lease = keys.leases().get(id);
            if (lease != null) {
                keys.leases().renew(lease);
                renewed.add(new LeaseInfo(id, lease.ttlMs(), lease.ttlMs(), List.of()));
            }
        }
        return new CommandResult.Renewed(keys.revision(), renewed);
    }

    ResumableTask<CommandResult> revoke(Revoke revoke) {
        return keys.leases().get(revoke.id()) == null
                ? _ -> new Declined(Cause.LEASE_NOT_FOUND, keys.revision())
                : new Revoking(keys, revoke);
    }

    ResumableTask<CommandResult> expire() {
        return new Expiring(keys);
    }

    /** Checks that the client may delete every key of the lease, and then removes the lease. */
    private static final class Revoking implements ResumableTask<CommandResult> {
        private final KeySpace keys;
        private final Revoke revoke;
        private final KeyRange allowed;
        private byte @Nullable [] unchecked;
        private boolean removing;

        Revoking(KeySpace keys, Revoke revoke) {
            this.keys = keys;
            this.revoke = revoke;
            allowed = KeyRange.prefix(revoke.prefix());
            unchecked = revoke.prefix().length == 0
                    ? null
                    : keys.leases().keyAfter(revoke.id(), NO_KEY);
        }

        @Override
        public @Nullable CommandResult run(WorkBudget budget) {
            for (; unchecked != null; unchecked = keys.leases().keyAfter(revoke.id(), unchecked)) {
                if (budget.isUsedUp()) {
                    return null;
                }
                budget.spend(WorkBudget.KEY + unchecked.length);
                if (!allowed.contains(unchecked)
                        && !LockKeys.belongsTo(unchecked, revoke.prefix())) {
                    return new Declined(Cause.OUTSIDE_PREFIX, keys.revision());
                }
            }
            if (!removing) {
                removing = true;
                hideIfLarge(keys, revoke.id());
            }
            return remove(keys, revoke.id(), budget)
                    ? new Written(keys.revision(), false, 0)
                    : null;
        }
    }

    /** Removes the overdue leases, each in a revision of its own. */
    private static final class Expiring implements ResumableTask<CommandResult> {
        private final KeySpace keys;
        private int started;
        private @Nullable Granted removing;

        Expiring(KeySpace keys) {
            this.keys = keys;
        }

        @Override
        public @Nullable CommandResult run(WorkBudget budget) {
            while (removing == null || remove(keys, removing.id(), budget)) {
                removing = started < Expire.MAX_LEASES ? keys.leases().overdue() : null;
                if (removing == null) {
                    return new Written(keys.revision(), false, 0);
                }
                started++;
                keys.leases().countExpiry();
                hideIfLarge(keys, removing.id());
            }
            return null;
        }
    }

    private static void hideIfLarge(KeySpace keys, long lease) {
        if (keys.leases().countKeys(lease, KeySpace.SMALL_REVISION) == KeySpace.SMALL_REVISION) {
            keys.hideChanges();
        }
    }

    /** Deletes a lease and its keys in one revision. Returns false if it must be called again. */
    private static boolean remove(KeySpace keys, long lease, WorkBudget budget) {
        while (!keys.mustPause(budget)) {
            byte[] key = keys.leases().keyAfter(lease, NO_KEY);
            if (key == null) {
                budget.spend(WorkBudget.KEY);
                keys.leases().remove(lease);
                return keys.endRevision(budget);
            }
            budget.spend(WorkBudget.KEY + key.length);
            if (!keys.delete(key)) {
                throw new IllegalStateException(
                        "lease " + Long.toHexString(lease) + " lists a key that does not exist");
            }
        }
        return false;
    }
}
