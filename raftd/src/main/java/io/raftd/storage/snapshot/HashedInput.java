package io.raftd.storage.snapshot;

import io.raftd.files.Sha256;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Buffers a stream, and computes the SHA-256 of the bytes that are taken from it. Hashing a
 * snapshot takes about as long as parsing it, so another thread hashes each buffer that is used up,
 * while the caller goes on with the next.
 */
final class HashedInput {
    static final int BUFFER_BYTES = 256 << 10;

    /** How many buffers may wait for their turn before the caller does. */
    private static final int MAX_QUEUED = 3;

    /**
     * One thread, which hashes the buffers in order. It ends when it has been idle for a second.
     */
    private static final Executor HASHER = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), HashedInput::newThread);

    private final InputStream in;
    private final Sha256 sha = new Sha256();

    /** The buffers that were handed to the thread, oldest first. Each comes back when hashed. */
    private final ArrayDeque<CompletableFuture<byte[]>> queued = new ArrayDeque<>();

    private byte[] buffer = new byte[BUFFER_BYTES];

    /** The unread bytes of the buffer lie between {@code at} and {@code limit}. */
    private int at;

    private int limit;
    private boolean hashing;

    /** Without {@code hashing}, this only buffers. */
    HashedInput(InputStream in, boolean hashing) {
        this.hashing = hashing;
        this.in = in;
    }

    private static Thread newThread(Runnable job) {
        Thread thread = new Thread(job, "raftd-sha256");
        thread.setDaemon(true);
        return thread;
    }

    /** Reads {@code length} bytes, or fewer at the end of the stream, and returns their number. */
    int read(byte[] b, int from, int length) throws IOException {
        int done = 0;
        while (done < length && (at < limit || fill())) {
            int n = Math.min(length - done, limit - at);
            System.arraycopy(buffer, at, b, from + done, n);
            at += n;
            done += n;
        }
        return done;
    }

    /** Reads more bytes into the buffer. Returns false at the end of the stream. */
    private boolean fill() throws IOException {
        if (limit == BUFFER_BYTES) {
            buffer = hashing ? exchange(buffer) : buffer;
            at = 0;
            limit = 0;
        }
        int n = in.read(buffer, limit, BUFFER_BYTES - limit);
        limit += Math.max(0, n);
        return n >= 0;
    }

    /** Has a full buffer hashed, and returns a free one. */
    private byte[] exchange(byte[] full) {
        queued.add(CompletableFuture.supplyAsync(
                () -> {
                    sha.update(full, 0, full.length);
                    return full;
                },
                HASHER));
        return queued.size() > MAX_QUEUED ? queued.remove().join() : new byte[BUFFER_BYTES];
    }

    /** Returns the hash of all bytes that were read so far. Later ones are not added to it. */
    Sha256 endHash() {
        if (hashing) {
            hashing = false;
            queued.forEach(CompletableFuture::join);
            queued.clear();
            sha.update(buffer, 0, at);
        }
        return sha;
    }
}
