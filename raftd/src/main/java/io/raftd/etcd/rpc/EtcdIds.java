package io.raftd.etcd.rpc;

import java.util.UUID;

/** The ids that etcd's API gives to a cluster and its members. */
public final class EtcdIds {
    private EtcdIds() {}

    /** Shortens the id of a cluster or disk to a positive number with 16 hexadecimal digits. */
    public static long of(UUID uuid) {
        return ((uuid.getMostSignificantBits() ^ uuid.getLeastSignificantBits()) >>> 2)
                | (1L << 62);
    }
}
