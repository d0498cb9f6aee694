package io.raftctl.shell;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * An output stream that forwards all bytes and remembers the text after the last line break. When a
 * command prints a question and waits for input, the shell uses that text as the prompt.
 */
final class LineTrackingOutput extends OutputStream {
    private final OutputStream target;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    LineTrackingOutput(OutputStream target) {
        this.target = target;
    }

    @Override
    public synchronized void write(int b) throws IOException {
        target.write(b);
        track(b);
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) throws IOException {
        target.write(bytes, from, length);
        for (int i = from; i < from + length; i++) {
            track(bytes[i]);
        }
    }

    private void track(int b) {
        if (b == '\n' || b == '\r') {
            line.reset();
        } else {
            line.write(b);
        }
    }

    @Override
    public void flush() throws IOException {
        target.flush();
    }

    /** Returns the unterminated line and forgets it. */
    synchronized String take() {
        String text = line.toString(StandardCharsets.UTF_8);
        line.reset();
        return text;
    }
}
