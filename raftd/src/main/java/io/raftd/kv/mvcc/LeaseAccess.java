package io.raftd.kv.mvcc;

import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;

/**
 * Keeps a client that is limited to a key prefix away from the leases of others. Replicas use these
 * rules when they apply a command, so the answers must be the same in every release.
 */
public record LeaseAccess(LeaseView leases, byte[] prefix) {
    /** Returns false if the lease has an owner outside the prefix. */
    public boolean mayRenew(long id) {
        byte[] owner = leases.owner(id);
        return owner.length == 0 || KeyRange.prefix(prefix).contains(owner);
    }

    /** Decides on revoking and attaching keys. A lease without an owner goes by its first key. */
    public boolean mayChange(long id) {
        if (leases.owner(id).length > 0) {
            return mayRenew(id);
        }
        byte[] key = leases.keyAfter(id, new byte[0]);
        return key == null
                || KeyRange.prefix(prefix).contains(key)
                || LockKeys.belongsTo(key, prefix);
    }
}
