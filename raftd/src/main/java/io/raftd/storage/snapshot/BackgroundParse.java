package io.raftd.storage.snapshot;

import io.raftd.storage.file.FileInput;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * Runs a parser on a thread of its own, over bytes that the caller hands in as they arrive. That
 * thread uses no file. So it may be interrupted, and its timing does not affect the result.
 */
final class BackgroundParse<T> {
    /** How many blocks may wait for the parser before the caller does. */
    private static final int MAX_QUEUED = 8;

    /** How long the parser waits for bytes, before it ends and frees what it has built. */
    private static final long PATIENCE_SECONDS = 60;

    /** How often a caller that waits for space checks whether the parser has ended. */
    private static final long RECHECK_MS = 100;

    private final BlockingQueue<ByteBuffer> blocks = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final FutureTask<T> task;
    private volatile boolean lapsed;

    /** The block that the parser reads. One without capacity marks the end of the input. */
    private ByteBuffer block = ByteBuffer.allocate(1).limit(0);

    BackgroundParse(SnapshotReader.Parser<T> parser) {
        task = new FutureTask<>(() -> parser.parse(new FileInput((_, into) -> read(into))));
        Thread thread = new Thread(task, "raftd-arrival");
        thread.setDaemon(true);
        thread.start();
    }

    private int read(ByteBuffer into) throws IOException {
        if (!block.hasRemaining() && block.capacity() > 0) {
            block = next();
        }
        int length = Math.min(block.remaining(), into.remaining());
        into.put(block.slice(block.position(), length));
        block.position(block.position() + length);
        return length;
    }

    private ByteBuffer next() throws IOException {
        try {
            ByteBuffer next = blocks.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                lapsed = true;
                throw new IOException("no data received for " + PATIENCE_SECONDS + " s");
            }
            return next;
        } catch (InterruptedException cancelled) {
            throw new InterruptedIOException();
        }
    }

    /** Hands over the next bytes, or with none, ends the input. A failed parser ignores them. */
    void offer(byte[] bytes) {
        try {
            boolean taken = false;
            while (!taken && !task.isDone()) {
                taken = blocks.offer(ByteBuffer.wrap(bytes), RECHECK_MS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            throw unexpected(e);
        }
    }

    /** Returns whether the parser has given up waiting for bytes. */
    boolean hasLapsed() {
        return lapsed;
    }

    /** Waits for the parser, once the input has ended. Throws what the parser has thrown. */
    T result() throws IOException {
        try {
            return task.get();
        } catch (InterruptedException e) {
            throw unexpected(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException(e);
        }
    }

    void cancel() {
        task.cancel(true);
    }

    private static IllegalStateException unexpected(InterruptedException e) {
        return new IllegalStateException("the snapshot thread was interrupted unexpectedly", e);
    }
}
