package io.raftd.client.api;

import io.raftd.client.AsyncClient;
import io.raftd.client.ChangeFeed;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.Request;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one lease alive by renewing it periodically, and detects when the lease is lost. A lease
 * expires in the cluster if its time to live (ttl) passes without a renewal. Renewals run on the
 * I/O thread, and any thread may ask whether the lease is held.
 */
final class LeaseKeeper implements ClusterCalls.Resource {
    /**
     * The longest time between two checks of the lease. A single long timer could fire too late,
     * because timers stand still while the machine is suspended.
     */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    final ClusterCalls calls;
    final long id;
    final Duration ttl;
    final CompletableFuture<LossReason> lost = new CompletableFuture<>();
    private final Duration interval;

    /**
     * How long the lease counts as held after a renewal. This is 95% of the ttl, because the
     * cluster's clock may run faster than the local clock.
     */
    private final Duration validity;

    private final AtomicBoolean revoking = new AtomicBoolean();
    private final CompletableFuture<Boolean> revoked = new CompletableFuture<>();
    private ClockReading renewedAt;
    private boolean claimed;
    private boolean overdue;
    private boolean renewing;

    /** The time from the last renewal to the next one. It never exceeds the interval. */
    private volatile Duration renewAfter;

    private AsyncClient.@Nullable Task timer;

    private LeaseKeeper(ClusterCalls calls, long id, LockOptions options, ClockReading sentAt) {
        this.calls = calls;
        this.id = id;
        ttl = options.ttl();
        interval = options.interval();
        renewAfter = interval;
        validity = ttl.minus(ttl.dividedBy(20));
        renewedAt = sentAt;
    }

    static Duration checkTtl(Duration ttl) {
        if (ttl.toMillis() < 1) {
            throw new IllegalArgumentException("ttl " + ttl + " must be at least 1 ms");
        }
        return ttl;
    }

    static CompletableFuture<LeaseKeeper> grant(ClusterCalls calls, LockOptions options) {
        Request.Builder request = Request.newBuilder();
        request.getLeaseBuilder().getGrantBuilder().setTtlMs(options.ttl().toMillis());
        ClockReading sentAt = ClockReading.now();
        return calls.send(request)
                .thenApplyAsync(
                        response -> {
                            LeaseKeeper keeper = new LeaseKeeper(
                                    calls, response.getWritten().getValue(), options, sentAt);
                            if (calls.register(keeper)) {
                                keeper.tick();
                            }
                            return keeper;
                        },
                        calls.wire);
    }

    /**
     * Marks the lease as claimed, after renewing it if a renewal is due. A claimed lease counts as
     * lost when its renewal is overdue. An unclaimed lease is lost only when the cluster says so. A
     * client that waits for a lock has not claimed its lease yet, so it keeps its place in the
     * lock's queue during an outage.
     */
    CompletableFuture<LeaseKeeper> claim() {
        if (renewedAt().elapsed().compareTo(interval) < 0) {
            return CompletableFuture.completedFuture(markClaimed());
        }
        return renew().thenApply(outcome -> {
            ClusterCalls.check(outcome);
            return markClaimed();
        });
    }

    private synchronized LeaseKeeper markClaimed() {
        claimed = true;
        return this;
    }

    synchronized ClockReading renewedAt() {
        return renewedAt;
    }

    /**
     * Returns whether a claimed lease has gone too long without a renewal. Once the result is true,
     * it stays true, even if a late renewal is confirmed.
     */
    private synchronized boolean isOverdue() {
        overdue |= claimed && renewedAt.elapsed().compareTo(validity) >= 0;
        return overdue;
    }

    private synchronized void confirm(ClockReading sentAt) {
        if (!isOverdue() && sentAt.nanoTime() - renewedAt.nanoTime() > 0) {
            renewedAt = sentAt;
            // The leader answers the renewals of many clients in one batch. The next renewal is
            // timed from the answer, so those clients renew together and wake the leader less
            // often.
            Duration aligned = sentAt.elapsed().plus(interval).minus(interval.dividedBy(20));
            renewAfter = aligned.compareTo(interval) < 0 ? aligned : interval;
        }
    }

    boolean isHeld() {
        if (isOverdue()) {
            lost.complete(LossReason.TTL_PASSED);
        }
        return !lost.isDone();
    }

    private void tick() {
        if (timer != null) {
            timer.cancel();
        }
        if (!isHeld()) {
            calls.unregister(this);
            return;
        }
        Duration age = renewedAt().elapsed();
        if (!renewing && age.compareTo(renewAfter) >= 0) {
            renewing = true;
            calls.when(
                    renew(),
                    outcome -> calls.wire.schedule(
                            outcome.ok() ? Duration.ZERO : ChangeFeed.RETRY_DELAY, () -> {
                                renewing = false;
                                tick();
                            }));
        }
        Duration wait = (renewing ? validity : renewAfter).minus(age);
        timer = calls.wire.schedule(
                wait.isNegative() || wait.compareTo(CHECK_INTERVAL) > 0 ? CHECK_INTERVAL : wait,
                this::tick);
    }

    /**
     * Renews the lease. The short timeout finds a dead connection while there is time for another
     * attempt. The request is patient, so it outlasts that timeout at a node that is only slow.
     */
    private CompletableFuture<Outcome> renew() {
        Request.Builder request = Request.newBuilder().setPatient(true);
        request.getLeaseBuilder().getRenewBuilder().addIds(id);
        ClockReading sentAt = ClockReading.now();
        return calls.wire
                .callUrgently(
                        request.build(),
                        clamp(ttl.dividedBy(3), 1000, 10_000),
                        clamp(interval.dividedBy(10), 100, 500))
                .thenApply(outcome -> {
                    if (outcome.ok() && outcome.response().getLeases().getLeasesCount() == 0) {
                        lost.complete(LossReason.LEASE_GONE);
                    } else if (outcome.ok()) {
                        confirm(sentAt);
                    }
                    return outcome;
                });
    }

    static Duration clamp(Duration time, long minMs, long maxMs) {
        return Duration.ofMillis(Math.clamp(time.toMillis(), minMs, maxMs));
    }

    /** Gives up the lease, and revokes it in the background. */
    void release() {
        if (revoking.compareAndSet(false, true)) {
            lost.complete(isOverdue() ? LossReason.TTL_PASSED : LossReason.RELEASED);
            calls.delayClose(id, revoked);
            calls.when(
                    calls.revoke(Request.newBuilder(), id),
                    revoked::complete,
                    revoked::completeExceptionally);
        }
    }

    /** Works like {@link #release}. The result says whether the lease still existed. */
    CompletableFuture<Boolean> revoke() {
        release();
        return revoked;
    }

    @Override
    public void clientClosed() {
        release();
    }
}
