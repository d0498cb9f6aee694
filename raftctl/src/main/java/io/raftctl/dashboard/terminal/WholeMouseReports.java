package io.raftctl.dashboard.terminal;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Keyboard input that claims to have more in the middle of a report of the mouse. The decoder then
 * waits for the rest. It would otherwise take the coordinates, which are letters, for keys.
 */
final class WholeMouseReports extends FilterInputStream {
    private static final byte[] START = {'\033', '[', 'M'};

    /** The start, the button and two coordinates. */
    private static final int CHARACTERS = START.length + 3;

    private int seen;

    WholeMouseReports(InputStream in) {
        super(in);
    }

    @Override
    public int available() throws IOException {
        return Math.max(super.available(), seen >= START.length ? 1 : 0);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int count = super.read(into, offset, length);
        for (int i = offset; i < offset + count; i++) {
            if (seen < START.length) {
                seen = into[i] == START[seen] ? seen + 1 : into[i] == START[0] ? 1 : 0;
            } else if ((into[i] & 0xc0) != 0xc0) {
                // The first byte of a UTF-8 sequence is no character yet.
                seen = (seen + 1) % CHARACTERS;
            }
        }
        seen = count < 0 ? 0 : seen;
        return count;
    }
}
