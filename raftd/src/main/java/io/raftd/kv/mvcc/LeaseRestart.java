package io.raftd.kv.mvcc;

/** Chooses how much time each lease of a saved state has in the new cluster that gets it. */
@FunctionalInterface
public interface LeaseRestart {
    /**
     * Returns the lease's new time to live. If that is not positive, the new cluster gets neither
     * the lease nor its keys.
     *
     * @param implicit whether a put with a time to live has created the lease
     * @param remainingMs the time that the lease had left at the state's last entry
     */
    long ttlMs(boolean implicit, long ttlMs, long remainingMs);
}
