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
 * Lets other threads take a sample of a node. The event loop takes the sample between two turns, so
 * a sample also proves that the loop runs. A blocked loop has at most one such task in its queue.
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

    /** Returns a new sample, or null if the loop does not take one in time. */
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
