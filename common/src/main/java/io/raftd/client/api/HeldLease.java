package io.raftd.client.api;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A lease that the client renews in the background. A lease is a timer in the cluster to which keys
 * can be attached. The cluster deletes those keys when the lease is released, or when the lease's
 * time to live (ttl) passes without a renewal. This class is thread-safe.
 */
public sealed class HeldLease implements AutoCloseable permits HeldLock {
    final LeaseKeeper keeper;

    HeldLease(LeaseKeeper keeper) {
        this.keeper = keeper;
    }

    /** Returns the lease's id, for {@link TxnOp.Write#lease}. */
    public long id() {
        return keeper.id;
    }

    /** Returns how long the lease lasts without a renewal. */
    public Duration ttl() {
        return keeper.ttl;
    }

    /**
     * Returns the instant just before the last confirmed renewal was sent. The lease expires no
     * earlier than one ttl after that instant.
     */
    public ClockReading renewedAt() {
        return keeper.renewedAt();
    }

    /** Returns false once the lease is lost. This reads the clocks and sends no request. */
    public boolean isHeld() {
        return keeper.isHeld();
    }

    /** Returns a future that completes when the lease is no longer held, for whatever reason. */
    public CompletableFuture<LossReason> lost() {
        CompletableFuture<LossReason> lost = keeper.lost;
        return lost.isDone()
                ? lost.copy()
                : lost.thenApplyAsync(reason -> reason, ClusterCalls.CALLBACKS);
    }

    /** Stops renewing and revokes the lease. The result says whether the lease still existed. */
    public CompletableFuture<Boolean> release() {
        return ClusterCalls.handOver(keeper.revoke(), ClusterCalls.CALLBACKS);
    }

    /**
     * Calls {@link #release} and waits up to 2 s for the cluster. This method never throws. If the
     * revocation fails, the lease expires by itself.
     */
    @Override
    public void close() {
        ClusterCalls.linger(keeper.revoke());
    }
}
