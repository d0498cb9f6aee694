package io.raftctl.dashboard;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Keeps the end of a command's output, in bounded memory. Any thread may use it. */
final class OutputTail extends OutputStream {
    private final int limit;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private long written;

    /** Creates a stream that shows at most {@code limit} bytes, and holds at most twice as many. */
    OutputTail(int limit) {
        this.limit = limit;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
        written += length;
        int taken = Math.min(length, limit);
        if (kept.size() + taken > 2L * limit) {
            byte[] all = kept.toByteArray();
            kept.reset();
            kept.write(all, all.length - limit, limit);
        }
        kept.write(bytes, from + length - taken, taken);
    }

    void print(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        write(bytes, 0, bytes.length);
    }

    /** Returns the number of bytes so far, including those that were dropped. */
    synchronized long written() {
        return written;
    }

    synchronized boolean isCut() {
        return written > limit;
    }

    /**
     * Returns the last lines. A line that has lost its start is left out, if it is a small part.
     */
    synchronized List<String> lines() {
        byte[] all = kept.toByteArray();
        int length = Math.min(all.length, limit);
        String text = new String(all, all.length - length, length, StandardCharsets.UTF_8);
        int second = text.indexOf('\n') + 1;
        return text.substring(isCut() && second < text.length() / 2 ? second : 0)
                .lines()
                .toList();
    }
}
