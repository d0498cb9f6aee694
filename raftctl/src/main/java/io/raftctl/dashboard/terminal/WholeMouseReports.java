package io.raftctl.dashboard.terminal;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Keyboard input that claims to have more in the middle of a report of the mouse. The decoder then
 * waits for the rest. It would otherwise take the coordinates, which are letters, for keys.
 */
final class WholeMouseReports extends FilterInputStream {
    private static final byte[] START = {'\033', '['};

    /** The length of a report in the old form: the start, M, the button and two coordinates. */
    private static final int CHARACTERS = START.length + 4;

    private int seen;

    /** Whether the report has the form of {@link SgrMousePattern}, which ends with a letter. */
    private boolean decimal;

    WholeMouseReports(InputStream in) {
        super(in);
    }

    @Override
    public int available() throws IOException {
        return Math.max(super.available(), seen > START.length ? 1 : 0);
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
            seen = next(into[i]);
        }
        seen = count < 0 ? 0 : seen;
        return count;
    }

    /** Returns how much of a report has been seen after this byte. */
    private int next(byte b) {
        if (seen > START.length && decimal) {
            return b == ';' || b >= '0' && b <= '9' ? seen : 0;
        }
        if (seen > START.length) {
            // The first byte of a UTF-8 sequence is no character yet.
            return (b & 0xc0) == 0xc0 ? seen : (seen + 1) % CHARACTERS;
        }
        decimal = b == '<';
        boolean continues = seen < START.length ? b == START[seen] : b == 'M' || decimal;
        return continues ? seen + 1 : b == START[0] ? 1 : 0;
    }
}
