package io.raftd.client.api;

import io.raftd.keys.LockKeys;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.Delete;
import io.raftd.protocol.wire.Fence;
import io.raftd.protocol.wire.Increment;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Written;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The non-blocking form of {@link RaftdClient}. Each method returns a future, which fails with a
 * {@link RaftdException} if the request fails. No method blocks. Callbacks run on a pool of daemon
 * threads and may block.
 *
 * <p>Concurrent requests may take effect in any order. Cancelling a pending future for a lock, a
 * lease or a watch releases that resource. Cancelling the future of a write does not stop the
 * write.
 */
public final class RaftdFutures {
    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    private final ClusterCalls calls;
    private final @Nullable Fence fence;
    private final Executor executor;

    RaftdFutures(ClusterCalls calls, @Nullable Fence fence, Executor executor) {
        this.calls = calls;
        this.fence = fence;
        this.executor = executor;
    }

    /** See {@link RaftdClient#get(String)}. */
    public CompletableFuture<Optional<KeyItem>> get(String key) {
        return get(Bytes.of(key));
    }

    /** See {@link RaftdClient#get(Bytes)}. */
    public CompletableFuture<Optional<KeyItem>> get(Bytes key) {
        return handOver(calls.reads.get(key));
    }

    /** See {@link RaftdClient#get(String, long)}. */
    public CompletableFuture<Optional<KeyItem>> get(String key, long revision) {
        return get(Bytes.of(key), revision);
    }

    /** See {@link RaftdClient#get(Bytes, long)}. */
    public CompletableFuture<Optional<KeyItem>> get(Bytes key, long revision) {
        return handOver(
                calls.reads.page(TxnOp.get(Keys.of(key)).at(revision)).thenApply(KeyReads::first));
    }

    /** See {@link RaftdClient#list(Keys)}. */
    public CompletableFuture<KeyListing> list(Keys keys) {
        return list(keys, 0);
    }

    /** See {@link RaftdClient#list(Keys, long)}. */
    public CompletableFuture<KeyListing> list(Keys keys, long revision) {
        return handOver(calls.reads.all(TxnOp.get(keys).at(revision)));
    }

    /** See {@link RaftdClient#page(TxnOp.Read)}. */
    public CompletableFuture<KeyListing> page(TxnOp.Read read) {
        return handOver(calls.reads.page(read));
    }

    /** See {@link RaftdClient#history(Keys, long)}. */
    public CompletableFuture<List<KeyEvent>> history(Keys keys, long from) {
        return handOver(calls.reads.history(keys, from));
    }

    /** See {@link RaftdClient#put(String, String)}. */
    public CompletableFuture<Long> put(String key, String value) {
        return put(Bytes.of(key), Bytes.of(value));
    }

    /** See {@link RaftdClient#put(Bytes, Bytes)}. */
    public CompletableFuture<Long> put(Bytes key, Bytes value) {
        return write(
                newWrite().setPut(Put.newBuilder().setKey(key.wire)), value, Written::getRevision);
    }

    /** See {@link RaftdClient#put(String, String, Duration)}. */
    public CompletableFuture<Long> put(String key, String value, Duration ttl) {
        return put(TxnOp.put(key, value).ttl(ttl));
    }

    /** See {@link RaftdClient#put(String, String, HeldLease)}. */
    public CompletableFuture<Long> put(String key, String value, HeldLease lease) {
        return put(TxnOp.put(key, value).lease(lease.id()));
    }

    /** See {@link RaftdClient#put(TxnOp.Write)}. */
    public CompletableFuture<Long> put(TxnOp.Write put) {
        return handOver(run(TxnRequest.of(put)).thenApply(TxnOutcome::revision));
    }

    /** See {@link RaftdClient#delete(String)}. */
    public CompletableFuture<Boolean> delete(String key) {
        return delete(Bytes.of(key));
    }

    /** See {@link RaftdClient#delete(Bytes)}. */
    public CompletableFuture<Boolean> delete(Bytes key) {
        return write(
                newWrite().setDelete(Delete.newBuilder().setKey(key.wire)),
                Bytes.EMPTY,
                Written::getExisted);
    }

    /** See {@link RaftdClient#delete(Keys)}. */
    public CompletableFuture<Long> delete(Keys keys) {
        return handOver(run(TxnRequest.of(TxnOp.delete(keys))).thenApply(TxnOutcome::deleted));
    }

    /** See {@link RaftdClient#increment(String, long)}. */
    public CompletableFuture<Long> increment(String key, long by) {
        return write(
                newWrite()
                        .setIncrement(Increment.newBuilder()
                                .setKey(Bytes.of(key).wire)
                                .setBy(by)),
                Bytes.EMPTY,
                Written::getValue);
    }

    /** See {@link RaftdClient#txn(TxnRequest)}. */
    public CompletableFuture<TxnOutcome> txn(TxnRequest request) {
        return handOver(run(request));
    }

    /** See {@link RaftdClient#compact(long)}. */
    public CompletableFuture<Long> compact(long revision) {
        Request.Builder request = newWrite();
        request.getHistoryBuilder().getCompactBuilder().setRevision(revision);
        return handOver(
                calls.send(request).thenApply(response -> response.getWritten().getRevision()));
    }

    /** See {@link RaftdClient#lease(Duration)}. */
    public CompletableFuture<HeldLease> lease(Duration ttl) {
        return ClusterCalls.handOver(
                LeaseKeeper.grant(calls, LockOptions.ttl(ttl))
                        .thenCompose(keeper -> keeper.claim().whenComplete((_, failure) -> {
                            if (failure != null) {
                                keeper.release();
                            }
                        }))
                        .thenApply(HeldLease::new),
                executor,
                lease -> lease.keeper.release());
    }

    /** See {@link RaftdClient#timeToLive(long)}. */
    public CompletableFuture<Optional<Duration>> timeToLive(long lease) {
        if (lease == 0) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Request.Builder request = Request.newBuilder();
        request.getLeaseBuilder().getReadBuilder().setId(lease);
        return handOver(calls.send(request)
                .thenApply(response -> response.getLeases().getLeasesList().stream()
                        .findFirst()
                        .map(entry -> Duration.ofMillis(entry.getRemainingMs()))));
    }

    /** See {@link RaftdClient#revoke(long)}. */
    public CompletableFuture<Boolean> revoke(long lease) {
        return handOver(calls.revoke(newWrite(), lease));
    }

    /** See {@link RaftdClient#watch(Keys)}. */
    public CompletableFuture<KeyWatch> watch(Keys keys) {
        return watch(keys, WatchOptions.fromNow());
    }

    /** See {@link RaftdClient#watch(Keys, WatchOptions)}. */
    public CompletableFuture<KeyWatch> watch(Keys keys, WatchOptions options) {
        return ClusterCalls.handOver(
                calls.reads
                        .page(TxnOp.get(keys).keysOnly().limit(1))
                        .thenApply(now -> new KeyWatch(calls, keys, options, now.revision())),
                executor,
                KeyWatch::close);
    }

    /** See {@link RaftdClient#lock(String)}. */
    public CompletableFuture<HeldLock> lock(String name) {
        return lock(name, LockOptions.DEFAULT);
    }

    /** See {@link RaftdClient#lock(String, LockOptions)}. */
    public CompletableFuture<HeldLock> lock(String name, LockOptions options) {
        return awaitLock(name, options, false);
    }

    /** See {@link RaftdClient#tryLock(String, LockOptions, Duration)}. */
    public CompletableFuture<Optional<HeldLock>> tryLock(
            String name, LockOptions options, Duration wait) {
        CompletableFuture<Optional<HeldLock>> waiting =
                LockWaiter.acquire(calls, name, options, wait, false);
        return ClusterCalls.cancelling(
                waiting,
                ClusterCalls.handOver(
                        waiting, executor, lock -> lock.ifPresent(held -> held.keeper.release())));
    }

    /** See {@link RaftdClient#lockQueue(String)}. */
    public CompletableFuture<List<KeyItem>> lockQueue(String name) {
        return handOver(calls.reads
                .all(TxnOp.get(Keys.prefix(LockKeys.queue(name))))
                .thenApply(LockWaiter::inOrder));
    }

    CompletableFuture<HeldLock> awaitLock(String name, LockOptions options, boolean patient) {
        CompletableFuture<Optional<HeldLock>> waiting =
                LockWaiter.acquire(calls, name, options, FOREVER, patient);
        return ClusterCalls.cancelling(
                waiting,
                ClusterCalls.handOver(
                        waiting.thenApply(Optional::orElseThrow),
                        executor,
                        lock -> lock.keeper.release()));
    }

    private Request.Builder newWrite() {
        return fence == null ? Request.newBuilder() : Request.newBuilder().setFence(fence);
    }

    private <T> CompletableFuture<T> write(
            Request.Builder request, Bytes body, Function<Written, T> result) {
        return handOver(calls.wire
                .call(request.build(), body.wire)
                .thenApply(outcome -> result.apply(ClusterCalls.check(outcome).getWritten())));
    }

    private CompletableFuture<TxnOutcome> run(TxnRequest txn) {
        Request.Builder request = Txns.writes(txn.wire) ? newWrite() : Request.newBuilder();
        return calls.send(request.setTxn(txn.wire))
                .thenCompose(
                        response -> new TxnReads(calls.reads, txn, response.getTxn()).outcome());
    }

    private <T> CompletableFuture<T> handOver(CompletableFuture<T> future) {
        return ClusterCalls.handOver(future, executor);
    }
}
