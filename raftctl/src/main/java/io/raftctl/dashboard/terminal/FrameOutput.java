package io.raftctl.dashboard.terminal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Buffers terminal output and writes one whole frame on each flush. Another thread can thus restore
 * the terminal through {@link #end} without splitting a frame. Only one thread may write and flush.
 */
final class FrameOutput extends OutputStream {
    private final OutputStream out;
    private final ByteArrayOutputStream frame = new ByteArrayOutputStream();
    private final ReentrantLock lock = new ReentrantLock();
    private boolean ended;

    FrameOutput(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int b) {
        frame.write(b);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        frame.write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
        lock.lock();
        try {
            if (!ended) {
                frame.writeTo(out);
                out.flush();
            }
        } finally {
            lock.unlock();
            frame.reset();
        }
    }

    /**
     * Writes the final bytes and discards all later output. Any thread may call this. It gives up
     * if a flush in progress takes longer than {@code timeoutMs}, because the terminal may be
     * blocked.
     */
    void end(byte[] last, long timeoutMs) throws IOException, InterruptedException {
        if (lock.tryLock(timeoutMs, TimeUnit.MILLISECONDS)) {
            try {
                if (!ended) {
                    ended = true;
                    out.write(last);
                    out.flush();
                }
            } finally {
                lock.unlock();
            }
        }
    }
}
