package io.raftd.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes a failed file operation in the operating system's words. Java's common file exceptions
 * give the reason only in their class name, and their message is just the file name.
 */
public final class FileProblem {
    private static final Map<Class<?>, String> REASONS = Map.of(
            AccessDeniedException.class, "Permission denied",
            DirectoryNotEmptyException.class, "Directory not empty",
            FileAlreadyExistsException.class, "File exists",
            FileSystemLoopException.class, "Too many levels of symbolic links",
            NoSuchFileException.class, "No such file or directory",
            NotDirectoryException.class, "Not a directory");

    private FileProblem() {}

    /** Returns a reason such as "Permission denied", without the file name. */
    public static String reason(IOException e) {
        @Nullable String reason = REASONS.get(e.getClass());
        if (reason == null) {
            reason = e instanceof FileSystemException f ? f.getReason() : e.getMessage();
        }
        return reason == null ? e.toString() : reason;
    }

    /** Returns whether the disk or the user's quota is full. Java has only the text for that. */
    public static boolean isDiskFull(IOException e) {
        String reason = reason(e);
        return reason.contains("No space left")
                || reason.contains("quota exceeded")
                || reason.contains("Quota exceeded");
    }

    /** Returns whether the file system does not offer the operation, at least to this user. */
    static boolean isUnavailable(IOException e) {
        String reason = reason(e);
        return reason.matches("Invalid argument|Permission denied")
                || reason.matches(".*[Nn]ot (supported|implemented|permitted)");
    }

    /**
     * Returns the reason, for a message that already mentions the path {@code named}. If a
     * different file caused the failure, the result starts with that file's name.
     */
    public static String reason(Path named, IOException e) {
        @Nullable String file = e instanceof FileSystemException f ? f.getFile() : null;
        return file == null || file.equals(named.toString()) ? reason(e) : file + ": " + reason(e);
    }
}
