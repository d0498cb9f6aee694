package io.raftctl.shell;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * An output stream that remembers whether a write has failed, so that a script can stop when its
 * output pipe is closed.
 */
final class PipeOutput extends FilterOutputStream {
    private volatile boolean broken;

    PipeOutput(OutputStream to) {
        super(to);
    }

    /** Returns whether a write or flush has failed. */
    boolean isBroken() {
        return broken;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            out.write(bytes, from, length);
        } catch (IOException e) {
            broken = true;
            throw e;
        }
    }

    @Override
    public void flush() throws IOException {
        try {
            out.flush();
        } catch (IOException e) {
            broken = true;
            throw e;
        }
    }
}
