package io.raftd.server.store;

import io.raftd.keys.KeyRange;
import io.raftd.keys.KeyRanges;
import io.raftd.kv.mvcc.LeaseView;
import io.raftd.security.Caller;
import io.raftd.security.Rights;

/**
 * What a caller sees of leases. A certificate sees every lease, with the keys of its prefix. A user
 * sees the keys that it may read, and in a list only the leases that have no others.
 */
public final class LeaseSight {
    private final KeyRanges readable;
    private final KeyRange prefix;

    /** {@code prefix} is that of the certificate, or one that the request asks for. */
    public LeaseSight(Caller caller, byte[] prefix) {
        Rights rights = caller.rights();
        if (rights == null) {
            readable = KeyRanges.NONE;
        } else {
            readable = rights.prefix().isEmpty() ? rights.readable() : KeyRanges.ALL;
        }
        this.prefix = KeyRange.prefix(prefix);
    }

    public boolean shows(byte[] key) {
        return prefix.contains(key) && readable.contains(key);
    }

    public boolean lists(LeaseView leases, long id) {
        return readable == KeyRanges.ALL || leases.hasOnly(id, readable);
    }
}
