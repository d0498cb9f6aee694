package io.raftd.files;

import io.raftd.text.InvalidInputException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Parses a path that a user typed, and rejects a ~ or a $VARIABLE that no shell has expanded. */
public final class TypedPath {
    /** The advice for a path that cannot be used as typed. */
    public static final String FULL_PATH = "write the full path, starting with /";

    private TypedPath() {}

    /**
     * Returns the path. If the path is empty or has an unexpanded ~ or $VARIABLE, throws an
     * InvalidInputException whose message mentions {@code program}. Such characters are allowed in
     * the name of a file or directory that exists.
     */
    public static Path parse(String text, String program) {
        if (text.isEmpty()) {
            // Java would take an unset variable of the shell for the current directory.
            throw new InvalidInputException(
                    "the path is empty",
                    "specify a file or a directory, such as . for the current directory");
        }
        Path path = Path.of(text);
        for (Path part = path; part != null && !Files.exists(part); part = part.getParent()) {
            String name = String.valueOf(part.getFileName());
            if ((part.getParent() == null && name.startsWith("~"))
                    || name.matches(".*\\$[{(A-Za-z_].*")) {
                throw new InvalidInputException(
                        "'" + text + "' contains a ~ or a $VARIABLE, which " + program
                                + " does not expand",
                        FULL_PATH);
            }
        }
        return path;
    }

    /**
     * Returns the absolute directory to which the paths in a configuration file are relative. That
     * is the one in which the file was named, even if it is a link. A descriptor such as
     * {@code /dev/stdin} is in no directory, so its paths are relative to the working directory.
     */
    public static Path baseOf(Path file) throws IOException {
        FileKind kind = FileKind.of(file);
        Path named = kind == FileKind.STREAM || kind == FileKind.CLOSED
                ? Path.of("").toAbsolutePath()
                : file.toAbsolutePath().resolveSibling(".");
        return Files.isDirectory(named.normalize()) && Files.isSameFile(named, named.normalize())
                ? named.normalize()
                : named.toRealPath();
    }
}
