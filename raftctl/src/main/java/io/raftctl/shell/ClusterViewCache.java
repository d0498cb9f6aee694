package io.raftctl.shell;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.ErrorCode;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Caches the state of the cluster for the shell's prompt and completion. A background thread probes
 * the nodes whenever a refresh is requested.
 */
final class ClusterViewCache implements Closeable {
    /** A node that has not answered within this time counts as unreachable. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    private final Globals globals;
    private final Runnable changed;
    private final Thread thread = new Thread(this::probeLoop, "cluster watch");

    /**
     * The number of refreshes requested so far. The field {@code completed} counts the finished
     * refreshes.
     */
    private long requested;

    private long completed;
    private long completedAt;
    private @Nullable ClusterView view;

    /** The last cluster that a probe has found. Only the background thread uses it. */
    private @Nullable UUID cluster;

    /** Starts the background thread, which calls {@code changed} after each probe. */
    ClusterViewCache(Globals globals, Runnable changed) {
        this.globals = globals;
        // Report unusable certificate files now, because the background thread has no way to report
        // an error.
        globals.connection().tls().credentials();
        this.changed = changed;
        thread.setDaemon(true);
        thread.start();
    }

    /** Requests a probe without waiting for it. */
    synchronized void refresh() {
        requested++;
        notifyAll();
    }

    /** Returns the latest view, or null until the first probe has finished. */
    synchronized @Nullable ClusterView view() {
        return view;
    }

    /** Waits until all refreshes requested so far are done, or the timeout expires. */
    synchronized void await(Duration timeout) {
        Deadline deadline = Deadline.after(timeout);
        long wanted = requested;
        try {
            while (completed < wanted && !deadline.isOver()) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline.left().toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns the latest view. If the view is missing or older than {@code maxAge}, this method
     * first requests a refresh and waits up to {@code timeout} for the result.
     */
    @Nullable
    ClusterView view(Duration maxAge, Duration timeout) {
        synchronized (this) {
            if (view != null && System.nanoTime() - completedAt <= maxAge.toNanos()) {
                return view;
            }
        }
        refresh();
        await(timeout);
        return view();
    }

    private void probeLoop() {
        try (ClusterProbe probe = ClusterProbe.steering(globals, PROBE_TIMEOUT)) {
            long done = 0;
            while (true) {
                long next = awaitRequest(done);
                ClusterView latest = viewOrNoAnswer(probe);
                announceOtherCluster(latest.clusterId());
                publish(next, latest);
                done = next;
                changed.run();
            }
        } catch (InterruptedException | Failure closed) {
            // Both exceptions mean that close() interrupted this thread.
            return;
        }
    }

    /** The user's next command goes to the cluster in the prompt, so a change must stand out. */
    private void announceOtherCluster(@Nullable UUID found) {
        if (found == null) {
            return;
        }
        if (cluster != null && !cluster.equals(found)) {
            globals.warn("the nodes now belong to cluster " + found + " instead of " + cluster);
        }
        cluster = found;
    }

    /**
     * Probes the cluster. If access is denied, returns a view in which no node has answered. The
     * user's next command will report the actual error.
     */
    private static ClusterView viewOrNoAnswer(ClusterProbe probe) {
        try {
            return probe.view(Inquiry.STATUS.quick());
        } catch (Failure e) {
            if (e.code() != ErrorCode.DENIED) {
                throw e;
            }
            return ClusterView.of(List.of(), ClusterView.LAG_BY_TIME);
        }
    }

    private synchronized long awaitRequest(long done) throws InterruptedException {
        while (requested == done) {
            wait();
        }
        return requested;
    }

    private synchronized void publish(long number, ClusterView latest) {
        completed = number;
        completedAt = System.nanoTime();
        view = latest;
        notifyAll();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
