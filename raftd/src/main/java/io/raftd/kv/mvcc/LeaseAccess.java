package io.raftd.kv.mvcc;

import io.raftd.accounts.Accounts;
import io.raftd.keys.KeyRange;
import io.raftd.keys.KeyRanges;
import io.raftd.keys.LockKeys;

import org.jspecify.annotations.Nullable;

/**
 * Keeps a client that is limited to some keys away from the leases of others. Replicas use these
 * rules when they apply a command, so the answers must be the same in every release.
 *
 * @param writable the keys of a stored user, or null if the client is limited to {@code prefix}
 */
public record LeaseAccess(
        LeaseView leases, byte[] prefix, @Nullable KeyRanges writable) {
    /** {@code user} is empty for a client with a prefix. */
    public static LeaseAccess of(LeaseView leases, byte[] prefix, String user, Accounts accounts) {
        return new LeaseAccess(
                leases, prefix, user.isEmpty() ? null : accounts.grantsOf(user).writable());
    }

    /** The client must include the lease's owner, if any. A user must write all its keys too. */
    public boolean mayRenew(long id) {
        byte[] owner = leases.owner(id);
        if (writable != null) {
            return (owner.length == 0 || writable.covers(KeyRange.prefix(owner)))
                    && leases.hasOnly(id, writable);
        }
        return owner.length == 0 || KeyRange.prefix(prefix).contains(owner);
    }

    /**
     * Decides on revoking and attaching keys. For a prefix, the first key can stand in for an
     * owner.
     */
    public boolean mayChange(long id) {
        if (writable != null || leases.owner(id).length > 0) {
            return mayRenew(id);
        }
        byte[] key = leases.keyAfter(id, new byte[0]);
        return key == null
                || KeyRange.prefix(prefix).contains(key)
                || LockKeys.belongsTo(key, prefix);
    }
}
