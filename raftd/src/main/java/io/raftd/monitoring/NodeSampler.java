package io.raftd.monitoring;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets other threads get a sample of a node's state. The sample is taken by a task on the node's
 * event loop, so a sample also proves that the loop is running. Concurrent callers share one task,
 * so tasks do not pile up while the loop is blocked.
 */
public final class NodeSampler {
    private final Executor loop;
    private final Supplier<NodeSample> node;
    private @Nullable CompletableFuture<NodeSample> pending;

    /** Creates a sampler that calls {@code node} only on {@code loop}. */
    public NodeSampler(Executor loop, Supplier<NodeSample> node) {
        this.loop = loop;
        this.node = node;
    }

    /** Returns a new sample, or null if the loop does not take the sample in time. */
    @Nullable
    NodeSample sample(Duration timeout) {
        try {
            return request().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException blocked) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot take a sample of the node", e);
        }
    }

    private synchronized CompletableFuture<NodeSample> request() {
        if (pending == null || pending.isDone()) {
            pending = CompletableFuture.supplyAsync(node, loop);
        }
        return pending;
    }
}
