package io.raftd.storage.file;

import java.io.Closeable;
import java.io.IOException;
import java.io.Serial;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file operations that the storage needs on one data directory. Only one thread at a time may
 * use an instance.
 *
 * <p>Names are relative to the directory and use {@code /} as the separator, as in
 * {@code log/00000000000000000001.log}. The empty name means the directory itself. A method that
 * needs an existing file throws NoSuchFileException if the file is missing.
 *
 * <p>Every change is immediately visible to later calls, and survives if the process is killed. A
 * power loss gives weaker guarantees:
 *
 * <ul>
 *   <li>A file keeps all writes and truncations made before its last {@link #fsync}. Later writes
 *       reach the disk in 512-byte sectors and in any order, and one sector may be torn. A lost
 *       sector shows its old bytes, or zeros if it had none. Each later size change may or may not
 *       survive.
 *   <li>A directory keeps the names that it had at its last {@link #fsyncDirectory}. Each later
 *       creation, rename or deletion survives completely or not at all. An fsync of a file does not
 *       make the file's name durable.
 * </ul>
 *
 * <p>Never retry a failed fsync. The retry may succeed even though the data is lost.
 */
public interface DataFiles extends Closeable {
    /** Thrown when the disk is full. Part of the data may have been written. */
    final class NoSpaceException extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        public NoSpaceException(String file, Throwable cause) {
            super(file + ": no space left", cause);
        }
    }

    /**
     * Returns the names of a directory's entries, sorted and without paths. The list is empty if
     * the directory does not exist.
     */
    List<String> list(String directory) throws IOException;

    /** Returns the size of a file in bytes. */
    long size(String file) throws IOException;

    /** What a name stands for. {@code id} tells a file from another that has taken its name. */
    record Stat(Object id, long size) {}

    /**
     * Looks a name up in the directory, and returns null if nothing has it. The other methods may
     * go on using a file that another program has deleted or replaced, until {@link #release}.
     */
    default @Nullable Stat stat(String name) throws IOException {
        try {
            return new Stat("", name.isEmpty() ? 0 : size(name));
        } catch (NoSuchFileException missing) {
            return null;
        }
    }

    /** Returns whether the directory that was opened has a file, even if it was moved since. */
    default boolean hasWhereverItIs(String file) {
        return false;
    }

    /** Throws AccessDeniedException unless files may be created in a directory. */
    default void checkWritable(String directory) throws IOException {}

    /** Closes a file if it is open. */
    default void release(String file) throws IOException {}

    /** Sets whether all changes fail, also those of the instances {@link #forAnotherThread}. */
    default void fence(boolean on) {}

    /**
     * Reads until {@code into} is full or the file ends. Returns the number of bytes read, which is
     * 0 at or after the end of the file.
     */
    int read(String file, long position, ByteBuffer into) throws IOException;

    /** Creates an empty file, or empties the file if it exists. */
    void create(String file) throws IOException;

    /**
     * Writes all of {@code from}. A gap between the old end of the file and {@code position} is
     * filled with zeros. Direct buffers are fastest.
     */
    void write(String file, long position, ByteBuffer from) throws IOException;

    /** Makes the content and the size of a file durable. */
    void fsync(String file) throws IOException;

    /** Truncates a file to {@code size} bytes, which must not exceed its current size. */
    void truncate(String file, long size) throws IOException;

    /**
     * Renames a file, atomically replacing any file named {@code to}. If the file moves to another
     * directory, an fsync of the old directory makes only the removal durable.
     */
    void rename(String from, String to) throws IOException;

    /** Returns whether two folders are on different mounts, between which {@link #rename} fails. */
    default boolean isMountedApart(String folder, String other) throws IOException {
        return false;
    }

    void delete(String file) throws IOException;

    /** Creates a directory unless it exists. Its parent must exist. */
    void createDirectory(String directory) throws IOException;

    /** Makes the names in a directory durable. */
    void fsyncDirectory(String directory) throws IOException;

    /** Returns the usable free space of the directory's own file system in bytes. */
    long freeBytes() throws IOException;

    /** Returns the same for a folder, which may be on another file system. */
    default long freeBytes(String folder) throws IOException {
        return freeBytes();
    }

    /** Returns the space that a folder's file system would offer if it were empty. */
    default long totalBytes(String folder) throws IOException {
        return Long.MAX_VALUE / 4;
    }

    /** Returns whether two folders are on one file system, even if they are mounted apart. */
    default boolean sharesSpace(String folder, String other) {
        return true;
    }

    /** Notes that the free space is too little. If it is only an estimate, that expires soon. */
    default void needsMoreSpace() {}

    /** Returns whether existing bytes of the log can still be overwritten when its disk is full. */
    default boolean reservesSpace() {
        return true;
    }

    /**
     * Returns an instance that gives another thread access to the same directory. The two threads
     * must use different files. Close the returned instance before this instance. A single-threaded
     * implementation may return itself.
     */
    default DataFiles forAnotherThread() {
        return this;
    }
}
