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
 * Acquires a lock in the cluster. A lock has a queue with one key per client, and the client with
 * the oldest key holds the lock. The waiter adds its own key, attached to a lease. It then watches
 * only the key that is directly ahead in the queue.
 *
 * <p>If the waiter's key disappears, the waiter joins the queue again. Once the waiter has joined
 * the queue, it keeps retrying through any outage of the cluster. The state of this class is
 * accessed only on the client's I/O thread.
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
     * Whether the waiter has found the lock held by another client, or has had to rejoin the queue.
     * The timeout takes effect only after this is true.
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
     * Starts waiting. If the future is cancelled, the waiter leaves the queue. A {@code patient}
     * waiter retries even if the cluster is unavailable before the waiter has joined the queue.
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
            calls.when(result, _ -> end(), _ -> end());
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
        step(own, own.lost, _ -> rejoin());
        TxnOp put = TxnOp.put(Bytes.of(LockKeys.key(name, own.id)), options.holder())
                .lease(own.id);
        step(
                own,
                calls.send(Request.newBuilder().setTxn(TxnRequest.of(put).wire)),
                _ -> readQueue(own));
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
            step(own, own.claim(), _ -> hold(own, queue.getFirst(), listing.revision()));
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
        // Mutual exclusion depends on the lease and not on this watch, so the node may send the
        // watch's progress reports less often.
        int progressMs = (int) LeaseKeeper.clamp(
                        options.interval().multipliedBy(6), WatchSource.PROGRESS_MS, 30_000)
                .toMillis();
        DeletionWatch watch = new DeletionWatch(
                calls, key, progressMs, () -> own.lost.complete(LossReason.KEY_DELETED));
        watch.startAfter(revision);
        calls.when(own.lost, _ -> watch.stop());
        if (!result.complete(Optional.of(new HeldLock(own, name, key.createRevision())))) {
            own.release();
        }
    }

    /**
     * Passes a request's result to {@code next}, unless the waiter has released the lease
     * {@code own} in the meantime.
     */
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

    /** Gives up if the timeout has passed. Returns whether the waiter should keep waiting. */
    private boolean mayWait() {
        waited = true;
        if (timedOut) {
            giveUp();
        }
        return !ended;
    }

    /**
     * Removes the waiter's key, and only then reports the timeout. Otherwise the caller's next
     * attempt could find the old key still ahead of it in the queue.
     */
    private void giveUp() {
        LeaseKeeper own = lease;
        end();
        if (own == null) {
            result.complete(Optional.empty());
        } else {
            calls.when(ClusterCalls.settled(own.revoke()), _ -> result.complete(Optional.empty()));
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
