package io.raftd.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;

/**
 * Carries bytes that are not UTF-8 in a string, such as a file name in Latin-1. Each such byte
 * becomes a lone surrogate from U+DC80 to U+DCFF, as in Python's {@code surrogateescape}.
 */
public final class RawBytes {
    private static final int BASE = 0xdc00;

    private RawBytes() {}

    public static String decode(ByteBuffer bytes) {
        CharBuffer text = CharBuffer.allocate(bytes.remaining());
        CharsetDecoder decoder = UTF_8.newDecoder();
        while (decoder.decode(bytes, text, true).isError()) {
            text.put((char) (BASE + Byte.toUnsignedInt(bytes.get())));
        }
        return text.flip().toString();
    }

    /** Returns the bytes from which the text was decoded. */
    public static byte[] encode(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        text.codePoints().forEach(c -> {
            if (isRaw(c)) {
                bytes.write(c - BASE);
            } else {
                bytes.writeBytes(Character.toString(c).getBytes(UTF_8));
            }
        });
        return bytes.toByteArray();
    }

    public static boolean occurIn(String text) {
        // Every start of raftctl runs this, so it avoids the cost of a first lambda.
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            if (isRaw(text.codePointAt(at))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isRaw(int c) {
        return c >= BASE + 0x80 && c <= BASE + 0xff;
    }
}
