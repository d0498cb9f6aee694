package io.raftd.kv.mvcc;

import io.raftd.keys.KeyRanges;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leases of the store at one moment. Later writes do not change a view. The methods take the
 * current cluster time, to tell how long a lease has left. They do not list a lease's keys; use
 * {@link #keyAfter} for that.
 */
public final class LeaseView {
    private final LeaseTable leases;
    private final long appliedMs;
    private final KeySpace live;

    /** {@code appliedMs} is the cluster time of the last applied entry. */
    LeaseView(LeaseTable leases, long appliedMs, KeySpace live) {
        this.live = live;
        this.leases = leases;
        this.appliedMs = appliedMs;
    }

    /** Estimates the memory that this view keeps alive, although the store has let it go. */
    public long retainedBytes() {
        return leases.retainedBytes(live.leases());
    }

    public @Nullable LeaseInfo get(long id, long clusterTimeMs) {
        return describe(leases.get(id), clusterTimeMs);
    }

    /** Returns the lease with the next id in unsigned order, or null. Start with id 0. */
    public @Nullable LeaseInfo after(long id, long clusterTimeMs) {
        return describe(leases.after(id), clusterTimeMs);
    }

    /** Returns a lease's next key in ascending order, or null. Start with an empty key. */
    public byte @Nullable [] keyAfter(long id, byte[] key) {
        return leases.keyAfter(id, key);
    }

    /** Returns whether all keys of a lease are among these. */
    public boolean hasOnly(long id, KeyRanges keys) {
        return keys.containsAll(from -> leases.keyFrom(id, from));
    }

    /** Returns the key prefix of the client that was granted a lease. It is empty if unknown. */
    public byte[] owner(long id) {
        LeaseTable.Granted lease = leases.get(id);
        return lease == null ? LeaseTable.NO_OWNER : lease.owner();
    }

    private @Nullable LeaseInfo describe(LeaseTable.@Nullable Granted lease, long clusterTimeMs) {
        if (lease == null) {
            return null;
        }
        long elapsedMs = Math.clamp(clusterTimeMs - appliedMs, 0, leases.tickMs());
        long remainingMs = Math.max(0, lease.deadlineMs() - leases.clockMs() - elapsedMs);
        return new LeaseInfo(lease.id(), lease.ttlMs(), remainingMs, List.of());
    }
}
