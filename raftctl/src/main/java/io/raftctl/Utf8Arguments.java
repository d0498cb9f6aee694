package io.raftctl;

import io.raftd.text.RawBytes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes the command-line arguments as UTF-8 in every locale. This is necessary because the JVM
 * decodes the arguments according to the locale, and loses all non-ASCII characters in the C
 * locale.
 */
final class Utf8Arguments {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private Utf8Arguments() {}

    /**
     * Decodes the arguments again from the raw bytes in {@code /proc}. Returns the arguments
     * unchanged if they are ASCII or if the raw bytes are not available. Bytes that are not UTF-8
     * are kept as {@link RawBytes}.
     */
    static String[] asUtf8(String... args) {
        if (isAscii(args) || !Files.isReadable(COMMAND_LINE)) {
            return args;
        }
        try {
            return last(args.length, Files.readAllBytes(COMMAND_LINE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isAscii(String... args) {
        for (String arg : args) {
            for (int i = 0; i < arg.length(); i++) {
                if (arg.charAt(i) >= 0x80) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Splits NUL-terminated words and returns the last {@code count} of them. */
    static String[] last(int count, byte[] words) {
        List<String> decoded = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < words.length; i++) {
            if (words[i] == 0) {
                ByteBuffer word = ByteBuffer.wrap(words, start, i - start);
                decoded.add(RawBytes.decode(word));
                start = i + 1;
            }
        }
        return decoded.subList(decoded.size() - count, decoded.size()).toArray(String[]::new);
    }
}
