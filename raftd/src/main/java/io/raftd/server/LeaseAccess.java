package io.raftd.server;

import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.kv.mvcc.LeaseView;
import io.raftd.protocol.wire.Txn;
import java.util.stream.Stream;

/**
 * Keeps a client that is limited to a key prefix away from the leases of others. The leader asks
 * before it proposes a command, so the answer does not affect how any entry is applied.
 */
record LeaseAccess(LeaseView leases, byte[] prefix) {
    /** Returns false if the lease has an owner outside the prefix. */
    boolean mayRenew(long id) {
        byte[] owner = leases.owner(id);
        return owner.length == 0 || KeyRange.prefix(prefix).contains(owner);
    }

    /** Decides on revoking and attaching keys. A lease without an owner goes by its first key. */
    boolean mayChange(long id) {
        if (leases.owner(id).length > 0) {
            return mayRenew(id);
        }
        byte[] key = leases.keyAfter(id, new byte[0]);
        return key == null
                || KeyRange.prefix(prefix).contains(key)
                || LockKeys.belongsTo(key, prefix);
    }

    boolean mayRun(Txn txn) {
        return Stream.concat(txn.getThenList().stream(), txn.getOtherwiseList().stream())
                .allMatch(op -> op.hasTxn()
                        ? mayRun(op.getTxn())
                        : op.getPut().getLease() == 0 || mayChange(op.getPut().getLease()));
    }
}
