package io.raftd.client.api;

import com.google.protobuf.ByteString;

import io.raftd.client.AsyncClient;
import io.raftd.client.ChangeFeed;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends the requests of one {@link RaftdClient}. This class also tracks the leases, watches and
 * lock waiters that must end when the client closes.
 *
 * <p>The futures of this class complete on the client's I/O thread, where application code must not
 * run. Pass a future through {@link #handOver} before giving it to an application.
 */
final class ClusterCalls {
    /** Runs the application's callbacks. A callback that blocks does not delay other callbacks. */
    static final Executor CALLBACKS = Executors.newCachedThreadPool(action -> {
        Thread thread = new Thread(action, "raftd-callback");
        thread.setDaemon(true);
        return thread;
    });

    private static final long LINGER_MS = 2000;

    final AsyncClient wire;
    final KeyReads reads;
    private final Set<Resource> resources = new LinkedHashSet<>();
    private final Map<Long, CompletableFuture<?>> revocations = new HashMap<>();
    private boolean closed;

    /**
     * An object that must be shut down when the client closes. It is registered and called on the
     * I/O thread.
     */
    interface Resource {
        void clientClosed();
    }

    ClusterCalls(AsyncClient wire) {
        this.wire = wire;
        reads = new KeyReads(this);
        when(wire.stopped(), _ -> closeResources());
    }

    CompletableFuture<Response> send(Request.Builder request) {
        return wire.call(request.build(), ByteString.EMPTY).thenApply(ClusterCalls::check);
    }

    static Response check(Outcome outcome) {
        if (!outcome.ok()) {
            throw RaftdException.of(outcome);
        }
        return outcome.response();
    }

    /** Revokes a lease. The result says whether the lease existed. */
    CompletableFuture<Boolean> revoke(Request.Builder request, long lease) {
        request.getLeaseBuilder().getRevokeBuilder().setId(lease);
        return wire.call(request.build(), ByteString.EMPTY)
                .thenApply(outcome ->
                        outcome.code() != ErrorCode.NOT_FOUND && check(outcome).hasWritten());
    }

    /** Passes a future's result or failure to a task on the I/O thread. */
    <T> void when(CompletableFuture<T> future, Consumer<T> done, Consumer<RaftdException> failed) {
        future.whenComplete((value, failure) -> wire.execute(() -> {
            if (failure == null) {
                done.accept(value);
            } else {
                failed.accept(RaftdException.of(failure));
            }
        }));
    }

    /** Passes the result of a future that cannot fail to a task on the I/O thread. */
    <T> void when(CompletableFuture<T> future, Consumer<T> done) {
        when(future, done, impossible -> {
            throw impossible;
        });
    }

    /**
     * If the error is temporary, runs {@code again} after a pause. Otherwise runs {@code failed}.
     */
    void retry(RaftdException error, Runnable again, Consumer<RaftdException> failed) {
        if (error.outcome().isTemporary()) {
            wire.schedule(ChangeFeed.RETRY_DELAY, again);
        } else {
            failed.accept(error);
        }
    }

    /** Copies a future. The copy completes on the executor. */
    static <T> CompletableFuture<T> handOver(CompletableFuture<T> future, Executor executor) {
        return future.whenCompleteAsync((_, _) -> {}, executor);
    }

    /**
     * Copies a future. The copy completes on the executor. If the copy was cancelled or has timed
     * out, the result goes to {@code discard} instead.
     */
    static <T> CompletableFuture<T> handOver(
            CompletableFuture<T> future, Executor executor, Consumer<T> discard) {
        CompletableFuture<T> copy = new CompletableFuture<>();
        future.whenCompleteAsync(
                (value, failure) -> {
                    if (failure != null) {
                        copy.completeExceptionally(failure);
                    } else if (!copy.complete(value)) {
                        discard.accept(value);
                    }
                },
                executor);
        return copy;
    }

    /** Returns {@code future}, and cancels the source as soon as {@code future} is done. */
    static <T> CompletableFuture<T> cancelling(
            CompletableFuture<?> source, CompletableFuture<T> future) {
        future.whenComplete((_, _) -> source.cancel(false));
        return future;
    }

    /**
     * Returns a future that says whether a lease was revoked successfully. The future completes
     * with false if the revocation takes longer than 2 s.
     */
    static CompletableFuture<Boolean> settled(CompletableFuture<?> revocation) {
        return revocation
                .handle((_, failure) -> failure == null)
                .completeOnTimeout(false, LINGER_MS, TimeUnit.MILLISECONDS);
    }

    /** Waits for {@link #settled}, even if the thread is interrupted. */
    static void linger(CompletableFuture<?> revocation) {
        settled(revocation).join();
    }

    /** Makes {@link #close} wait until the revocation is {@link #settled}. */
    void delayClose(long lease, CompletableFuture<?> revocation) {
        CompletableFuture<Boolean> settled = settled(revocation);
        wire.execute(() -> revocations.put(lease, settled));
        when(settled, _ -> revocations.remove(lease));
    }

    /** Adds a resource. If the client is closed, ends the resource and returns false. */
    boolean register(Resource resource) {
        if (closed) {
            resource.clientClosed();
        } else {
            resources.add(resource);
        }
        return !closed;
    }

    void unregister(Resource resource) {
        resources.remove(resource);
    }

    private void closeResources() {
        closed = true;
        List.copyOf(resources).forEach(Resource::clientClosed);
        resources.clear();
    }

    void close() {
        CompletableFuture.runAsync(this::closeResources, wire)
                .thenComposeAsync(
                        _ -> CompletableFuture.allOf(
                                revocations.values().toArray(CompletableFuture<?>[]::new)),
                        wire)
                .join();
        wire.close();
    }
}
