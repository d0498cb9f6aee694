package io.raftctl.dashboard.terminal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Buffers terminal output, so that each flush writes one whole frame (screen update). Only one
 * thread may write and flush. Any thread may call {@link #end} to write the bytes that restore the
 * terminal. Those bytes never land in the middle of a frame.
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
     * Writes the final bytes and discards all later output. Any thread may call this method.
     *
     * <p>A blocked terminal can stall a flush. If a running flush does not finish within
     * {@code timeoutMs}, this method does nothing.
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
