package io.raftd.files;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Writes to a slow stream on a thread of its own, so that the caller can produce the next bytes
 * while the disk works. At most 16 MiB wait for that thread.
 *
 * <p>Nothing more is written after a failure. A later write may throw that failure, and
 * {@link #flush} always does. So the bytes count as written only when {@code flush} has returned.
 */
public final class WriteBehind extends OutputStream {
    private static final int BUFFER_BYTES = 512 << 10;
    private static final int BUFFERS = 32;

    private final OutputStream out;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(job -> {
        Thread writer = new Thread(job, "write-behind");
        writer.setDaemon(true);
        return writer;
    });

    /** The writes that were handed over, oldest first. Each returns its buffer for reuse. */
    private final Queue<CompletableFuture<byte[]>> writes = new ArrayDeque<>();

    private CompletableFuture<byte[]> last = CompletableFuture.completedFuture(new byte[0]);
    private byte[] buffer = new byte[BUFFER_BYTES];
    private int filled;

    /** Writes to {@code out}, which the caller must close. */
    public WriteBehind(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        for (int done = 0; done < length; ) {
            int n = Math.min(length - done, BUFFER_BYTES - filled);
            System.arraycopy(bytes, offset + done, buffer, filled, n);
            filled += n;
            done += n;
            if (filled == BUFFER_BYTES) {
                handOver();
            }
        }
    }

    private void handOver() throws IOException {
        byte[] full = buffer;
        int length = filled;
        last = last.thenApplyAsync(
                _ -> {
                    try {
                        out.write(full, 0, length);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    return full;
                },
                thread);
        writes.add(last);
        filled = 0;
        buffer = writes.size() == BUFFERS || writes.element().isDone()
                ? await(writes.remove())
                : new byte[BUFFER_BYTES];
    }

    private static byte[] await(CompletableFuture<byte[]> write) throws IOException {
        try {
            return write.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw Objects.requireNonNull(failure.getCause());
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    /** Waits until all bytes are written. */
    @Override
    public void flush() throws IOException {
        if (filled > 0) {
            handOver();
        }
        await(last);
        out.flush();
    }

    /** Waits until the thread no longer uses the stream. It neither flushes nor fails. */
    @Override
    public void close() {
        last.handle((_, _) -> true).join();
        thread.shutdown();
    }
}
