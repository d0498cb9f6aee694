package io.raftd.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.files.FileProblem;
import io.raftd.files.TypedPath;
import io.raftd.storage.Identity;
import io.raftd.text.InvalidInputException;
import io.raftd.text.TerminalText;
import io.raftd.text.TypedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

    /** Parses a path. Throws InvalidInputException if it is invalid or cannot be encoded. */
    static Path parse(String text) {
        if (text.isEmpty() || text.equals("-")) {
            throw new InvalidInputException(
                    text.isEmpty()
                            ? "the path is empty"
                            : "this setting needs a path, not '-' (stdin or stdout)",
                    TypedPath.FULL_PATH);
        }
        String whole = text.startsWith("/") ? text : System.getProperty("user.dir") + "/" + text;
        boolean isUtf8 = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
        if (!isUtf8 && !ascii(whole).equals(whole)) {
            throw new InvalidInputException(
                    "'" + ascii(whole) + "' has non-ASCII characters, which need a UTF-8 locale",
                    "install the locale C.UTF-8, or use an ASCII path");
        }
        if (whole.indexOf(UNKNOWN) >= 0) {
            throw new InvalidInputException(
                    "'" + whole + "' is not UTF-8",
                    "rename it, or use a symbolic link with a UTF-8 name");
        }
        try {
            Path path = TypedPath.parse(text, "raftd");
            // Check only the parts of the path that do not exist yet, so that a node can still use
            // an existing directory with an odd name.
            for (Path part = path; part != null && !Files.exists(part); part = part.getParent()) {
                checkNewName(text, String.valueOf(part.getFileName()));
            }
            return path;
        } catch (InvalidPathException e) {
            throw new InvalidInputException(
                    "'" + text + "' is not a valid path: " + e.getReason(), TypedPath.FULL_PATH);
        }
    }

    /** Rejects a part of a path that is legal, but almost certainly not what the user meant. */
    private static void checkNewName(String path, String name) {
        String quoted = "'" + path + "'";
        boolean first = path.startsWith(name);
        if (!TypedText.strip(name).equals(name) || !TerminalText.escape(name).equals(name)) {
            throw new InvalidInputException(
                    quoted + " has a stray space or an invisible character",
                    "remove it from the path");
        }
        if (first && path.matches("[A-Za-z]+:[/\\\\].*")) {
            throw new InvalidInputException(
                    quoted + " is a URL or a Windows path", TypedPath.FULL_PATH);
        }
    }

    /**
     * Checks the path of the data directory. When run without a UTF-8 locale, an older raftd
     * garbles non-ASCII paths: given {@code /größe/d}, it stores the data in {@code /gr????e/d}.
     * This method throws an exception if the node's data is at the garbled path instead of the
     * correct path. Without this check, the node would start without its data.
     */
    static Path data(Path data) {
        Path mistaken = Path.of(ascii(data.toString()));
        if (!holdsData(data) && holdsData(mistaken)) {
            throw new InvalidInputException(
                    data + " has no data, but " + mistaken
                            + " does: older releases garbled the path in a non-UTF-8 locale",
                    "move the old directory to " + data + ", or rename it if it belongs to another"
                            + " node");
        }
        return data;
    }

    /**
     * Throws InvalidInputException if a file's relative {@code data} leads to no node, but would if
     * it were relative to the working directory or to the file that a link leads to. The node would
     * otherwise start without its data.
     */
    static Path requireNotElsewhere(Path data, Path typed, Path file) {
        List<Path> others = new ArrayList<>(List.of(typed.toAbsolutePath()));
        try {
            if (Files.isSymbolicLink(file) && Files.isRegularFile(file)) {
                others.add(file.toRealPath().resolveSibling(typed));
            }
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot follow " + file + ": " + FileProblem.reason(e), TypedPath.FULL_PATH);
        }
        for (Path other : others) {
            if (holdsData(other) && !holdsData(data)) {
                throw new InvalidInputException(
                        "'" + typed + "' is relative to this file, so it means " + data
                                + ", which contains no data, while " + other + " does",
                        "write data = \"" + other + "\" to use the existing data, or data = \""
                                + data + "\" for a new node");
            }
        }
        return data;
    }

    static boolean holdsData(Path directory) {
        return Files.exists(directory.resolve(Identity.FILE));
    }

    /** Replaces each non-ASCII byte with a question mark. */
    private static String ascii(String text) {
        byte[] bytes = text.replace(UNKNOWN, '?').getBytes(UTF_8);
        return new String(bytes, ISO_8859_1).replaceAll(BEYOND_ASCII, "?");
    }
}
