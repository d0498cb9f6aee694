package io.raftd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.storage.Identity;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Parses the file paths in the configuration. Non-ASCII paths must be UTF-8. A path that the JVM
 * cannot encode is rejected, because the JVM would silently use a different file.
 */
final class FileNames {
    private static final String BEYOND_ASCII = "[^\\x00-\\x7f]";

    /**
     * The character that the JVM substitutes for bytes that are invalid in the locale's encoding.
     */
    private static final char UNKNOWN = '\ufffd';

    private FileNames() {}

    /** Parses a path. Throws IllegalArgumentException if it is invalid or cannot be encoded. */
    static Path parse(String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("the path is empty");
        }
        String whole = text.startsWith("/") ? text : System.getProperty("user.dir") + "/" + text;
        boolean isUtf8 = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
        if (!isUtf8 && !ascii(whole).equals(whole)) {
            throw new IllegalArgumentException("'" + ascii(whole)
                    + "' has characters beyond ASCII, which need a UTF-8 locale:"
                    + " install the locale C.UTF-8, or use a path in ASCII");
        }
        if (whole.indexOf(UNKNOWN) >= 0) {
            throw new IllegalArgumentException("'" + whole
                    + "' is not UTF-8: rename it, or make a link to it that has a name in UTF-8");
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("'" + text + "' is no path: " + e.getReason(), e);
        }
    }

    /**
     * Parses the path of the data directory. When run without a UTF-8 locale, raftd 0.1.0 garbled
     * non-ASCII paths: given {@code /größe/d}, it stored the data in {@code /gr????e/d}. This
     * method throws if the garbled path holds data and the correct path does not. Otherwise the
     * node would start without its data.
     */
    static Path data(String text) {
        Path data = parse(text).toAbsolutePath();
        Path mistaken = Path.of(ascii(data.toString()));
        if (!holdsData(data) && holdsData(mistaken)) {
            throw new IllegalArgumentException(
                    "there is no data in " + data + ", but in " + mistaken
                            + ", where raftd 0.1.0 put it without a UTF-8 locale: move it,"
                            + " or rename that directory if it belongs to another node");
        }
        return data;
    }

    private static boolean holdsData(Path directory) {
        return Files.exists(directory.resolve(Identity.FILE));
    }

    /** Replaces each non-ASCII byte with a question mark. */
    private static String ascii(String text) {
        byte[] bytes = text.replace(UNKNOWN, '?').getBytes(UTF_8);
        return new String(bytes, ISO_8859_1).replaceAll(BEYOND_ASCII, "?");
    }
}
