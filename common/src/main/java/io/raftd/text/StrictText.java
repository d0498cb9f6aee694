package io.raftd.text;

import java.nio.charset.Charset;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Decodes text without replacing malformed bytes. */
public final class StrictText {
    private static final char REPLACEMENT = '\ufffd';

    private StrictText() {}

    /** Returns the text, or null if the bytes are not valid in this Unicode encoding. */
    public static @Nullable String decode(byte[] bytes, Charset charset) {
        // This constructor is several times as fast as a CharsetDecoder.
        String text = new String(bytes, charset);
        return text.indexOf(REPLACEMENT) < 0 || Arrays.equals(text.getBytes(charset), bytes)
                ? text
                : null;
    }
}
