package io.raftd.client.api;

import io.raftd.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch, which delivers the changes to a set of keys in order, each change exactly once. The
 * watch continues after a node fails, and after an outage of any length. It stops fetching while 1
 * MiB of events is unread. When the application has read enough events, the watch fetches the
 * missed changes from the cluster's history. This class is thread-safe.
 */
public final class KeyWatch implements AutoCloseable {
    private static final long MAX_UNREAD_BYTES = 1 << 20;

    /** The approximate heap size of a batch, or of an item without its key and value. */
    private static final int OVERHEAD_BYTES = 200;

    private final WatchSource source;
    private final Deque<WatchBatch> unread = new ArrayDeque<>();
    private final long startRevision;
    private long unreadBytes;
    private boolean full;
    private boolean closed;
    private @Nullable RaftdException failure;

    KeyWatch(ClusterCalls calls, Keys keys, WatchOptions options, long revision) {
        startRevision = revision;
        source = new WatchSource(calls, keys, options, revision, this);
        source.resume();
    }

    /** Returns the cluster's revision at the time when the watch was opened. */
    public long startRevision() {
        return startRevision;
    }

    /**
     * Returns why the nodes keep refusing this watch, for example because they have too many. The
     * watch delivers nothing meanwhile, but keeps trying and loses no change that the history
     * keeps.
     */
    public Optional<RaftdException> refusal() {
        return source.refusal();
    }

    /**
     * Waits for the next batch.
     *
     * @throws CompactedException if the cluster no longer has the next changes
     * @throws RaftdException if access is denied or the watch is closed. A closed watch gives the
     *     code INTERRUPTED.
     */
    public WatchBatch next() throws InterruptedException {
        return poll(Duration.ofNanos(Long.MAX_VALUE)).orElseThrow();
    }

    /** Works like {@link #next}, but returns nothing if no batch arrives in time. */
    public Optional<WatchBatch> poll(Duration timeout) throws InterruptedException {
        WatchBatch batch;
        boolean resume;
        synchronized (this) {
            if (!awaitBatch(TimeUnit.NANOSECONDS.convert(timeout))) {
                return Optional.empty();
            }
            batch = unread.remove();
            unreadBytes -= bytes(batch);
            resume = full && unreadBytes <= MAX_UNREAD_BYTES / 2;
            full &= !resume;
        }
        if (resume) {
            source.resume();
        }
        return Optional.of(batch);
    }

    private synchronized boolean awaitBatch(long nanos) throws InterruptedException {
        long start = System.nanoTime();
        while (unread.isEmpty()) {
            if (failure != null) {
                throw failure.copy();
            }
            long left = nanos - (System.nanoTime() - start);
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    /**
     * Passes each event to the listener, one at a time, on a separate thread. The returned future
     * completes when the watch is closed. If the watch or the listener fails, the watch is closed
     * and the future fails.
     */
    public CompletableFuture<Void> forEach(Consumer<KeyEvent> listener) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        while (true) {
                            next().events().forEach(listener);
                        }
                    } catch (RaftdException e) {
                        if (e.code() != ErrorCode.INTERRUPTED || !isClosed()) {
                            throw e;
                        }
                    } catch (InterruptedException e) {
                        throw new CompletionException(e);
                    } finally {
                        close();
                    }
                },
                ClusterCalls.CALLBACKS);
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Queues a batch. Returns false if the source must pause until it is resumed. */
    synchronized boolean add(WatchBatch batch) {
        if (closed) {
            return false;
        }
        if (!unread.isEmpty() && unread.getLast().kind() == WatchBatch.Kind.PROGRESS) {
            unreadBytes -= bytes(unread.removeLast());
        }
        unread.add(batch);
        unreadBytes += bytes(batch);
        full = unreadBytes >= MAX_UNREAD_BYTES;
        notifyAll();
        return !full;
    }

    /** Records a failure, which the reader gets after it has taken all queued batches. */
    synchronized void fail(RaftdException cause) {
        failure = closed ? failure : cause;
        notifyAll();
    }

    private static long bytes(WatchBatch batch) {
        long bytes = OVERHEAD_BYTES;
        for (KeyEvent event : batch.events()) {
            bytes += bytes(event.item()) + event.previous().map(KeyWatch::bytes).orElse(0L);
        }
        return bytes;
    }

    private static long bytes(KeyItem item) {
        return (long) OVERHEAD_BYTES + item.key().size() + item.value().size();
    }

    /** Ends the watch, drops its unread events, and wakes the threads that wait for it. */
    @Override
    public void close() {
        synchronized (this) {
            fail(RaftdException.of(ErrorCode.INTERRUPTED, "the watch is closed"));
            closed = true;
            unread.clear();
        }
        source.close();
    }
}
