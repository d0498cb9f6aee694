package io.raftctl.shell;

import io.raftctl.cli.PasswordInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A standard input whose lines the user types when the command asks for them. */
public abstract class LineInput extends InputStream implements PasswordInput.Editor {
    private byte[] line = {};
    private int position;
    private boolean ended;

    /** Waits for a line, and returns it without its end. Returns null if the input has ended. */
    protected abstract @Nullable String nextLine() throws InterruptedIOException;

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public final int read(byte[] to, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (position == line.length) {
            String text = ended ? null : nextLine();
            if (text == null) {
                ended = true;
                return -1;
            }
            line = (text + "\n").getBytes(StandardCharsets.UTF_8);
            position = 0;
        }
        int n = Math.min(length, line.length - position);
        System.arraycopy(line, position, to, from, n);
        position += n;
        return n;
    }
}
