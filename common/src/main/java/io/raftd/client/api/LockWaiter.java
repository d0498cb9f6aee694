package io.raftd.client.api;

import io.raftd.client.AsyncClient;
import io.raftd.client.ChangeFeed;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a lock. The waiter puts a key with a lease into the lock's queue, and watches only the
 * key that was created just before its own. A waiter that loses its key joins the queue again.
 * After it has joined once, it waits out any outage. All state belongs to the I/O thread.
 */
final class LockWaiter implements ClusterCalls.Resource {
    private final ClusterCalls calls;
    private final String name;
    private final LockOptions options;
    private final CompletableFuture<Optional<HeldLock>> result = new CompletableFuture<>();
    private @Nullable LeaseKeeper lease;
    private @Nullable DeletionWatch predecessor;
    private AsyncClient.@Nullable Task deadline;

    /**
     * Whether the waiter has found the lock held, or has been set back. Only then may it time out.
     */
    private boolean waited;

    private boolean timedOut;
    private boolean ended;

    private LockWaiter(ClusterCalls calls, String name, LockOptions options) {
        this.calls = calls;
        this.name = name;
        this.options = options;
    }

    /**
     * Starts waiting. Cancelling the future leaves the queue. A {@code patient} waiter also waits
     * out an outage at the start.
     */
    static CompletableFuture<Optional<HeldLock>> acquire(
            ClusterCalls calls, String name, LockOptions options, Duration wait, boolean patient) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name of the lock is empty");
        }
        LockWaiter waiter = new LockWaiter(calls, name, options);
        waiter.waited = patient;
        calls.wire.execute(() -> waiter.start(wait));
        return waiter.result;
    }

    private void start(Duration wait) {
        if (calls.register(this)) {
            deadline = calls.wire.schedule(wait, () -> {
                timedOut = true;
                if (waited) {
                    giveUp();
                }
            });
            calls.when(result, lock -> end(), cancelled -> end());
            join();
        }
    }

    private void join() {
        if (!ended) {
            calls.when(
                    LeaseKeeper.grant(calls, options),
                    this::enqueue,
                    error -> retry(error, this::join));
        }
    }

    private void enqueue(LeaseKeeper own) {
        if (ended) {
            own.release();
            return;
        }
        lease = own;
        step(own, own.lost, reason -> rejoin());
        TxnOp put = TxnOp.put(Bytes.of(LockKeys.key(name, own.id)), options.holder())
                .lease(own.id);
        step(
                own,
                calls.send(Request.newBuilder().setTxn(TxnRequest.of(put).wire)),
                response -> readQueue(own));
    }

    private void readQueue(LeaseKeeper own) {
        if (lease == own) {
            step(
                    own,
                    calls.reads.all(TxnOp.get(Keys.prefix(LockKeys.queue(name))).keysOnly()),
                    listing -> takePlace(own, listing));
        }
    }

    /**
     * Returns the keys of a lock in queue order: first the holder's key, then those of the waiters.
     */
    static List<KeyItem> inOrder(KeyListing queue) {
        return queue.items().stream()
                .sorted(Comparator.comparingLong(KeyItem::createRevision))
                .toList();
    }

    private void takePlace(LeaseKeeper own, KeyListing listing) {
        List<KeyItem> queue = inOrder(listing);
        int place = queue.stream()
                .map(KeyItem::key)
                .toList()
                .indexOf(Bytes.of(LockKeys.key(name, own.id)));
        if (place < 0) {
            rejoin();
        } else if (place == 0) {
            step(own, own.claim(), claimed -> hold(own, queue.get(0), listing.revision()));
        } else if (mayWait()) {
            predecessor = new DeletionWatch(
                    calls, queue.get(place - 1), WatchSource.PROGRESS_MS, () -> readQueue(own));
            predecessor.startAfter(listing.revision());
        }
    }

    private void hold(LeaseKeeper own, KeyItem key, long revision) {
        if (!own.isHeld()) {
            rejoin();
            return;
        }
        lease = null;
        end();
        // Only the lease protects a holder, so this watch needs few signs of life.
        int progressMs = (int) LeaseKeeper.clamp(
                        options.interval().multipliedBy(6), WatchSource.PROGRESS_MS, 30_000)
                .toMillis();
        DeletionWatch watch = new DeletionWatch(
                calls, key, progressMs, () -> own.lost.complete(LossReason.KEY_DELETED));
        watch.startAfter(revision);
        calls.when(own.lost, reason -> watch.stop());
        if (!result.complete(Optional.of(new HeldLock(own, name, key.createRevision())))) {
            own.release();
        }
    }

    /** Continues after a request, unless the waiter has given up that lease in the meantime. */
    private <T> void step(LeaseKeeper own, CompletableFuture<T> request, Consumer<T> next) {
        calls.when(
                request,
                value -> {
                    if (lease == own) {
                        next.accept(value);
                    }
                },
                error -> {
                    if (lease == own && error.code() == ErrorCode.NOT_FOUND) {
                        rejoin();
                    } else if (lease == own) {
                        retry(error, () -> readQueue(own));
                    }
                });
    }

    private void retry(RaftdException error, Runnable again) {
        if (waited) {
            calls.retry(error, again, this::fail);
        } else {
            fail(error);
        }
    }

    private void rejoin() {
        leaveQueue();
        if (mayWait()) {
            calls.wire.schedule(ChangeFeed.RETRY_DELAY, this::join);
        }
    }

    /** Gives up if the time is over. Returns whether the waiter goes on. */
    private boolean mayWait() {
        waited = true;
        if (timedOut) {
            giveUp();
        }
        return !ended;
    }

    /**
     * Reports the timeout after the key is gone, so that the caller's next attempt does not queue
     * behind it.
     */
    private void giveUp() {
        LeaseKeeper own = lease;
        end();
        if (own == null) {
            result.complete(Optional.empty());
        } else {
            calls.when(
                    ClusterCalls.settled(own.revoke()),
                    revoked -> result.complete(Optional.empty()));
        }
    }

    private void fail(RaftdException error) {
        end();
        result.completeExceptionally(error);
    }

    private void end() {
        ended = true;
        leaveQueue();
        calls.unregister(this);
        if (deadline != null) {
            deadline.cancel();
        }
    }

    private void leaveQueue() {
        LeaseKeeper own = lease;
        lease = null;
        if (own != null) {
            own.release();
        }
        if (predecessor != null) {
            predecessor.stop();
        }
    }

    @Override
    public void clientClosed() {
        fail(RaftdException.of(ErrorCode.INTERRUPTED, "the client is closed"));
    }
}
