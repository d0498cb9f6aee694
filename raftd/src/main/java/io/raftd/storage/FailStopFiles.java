package io.raftd.storage;

import io.raftd.files.FileProblem;
import io.raftd.node.StorageFailure;
import io.raftd.node.StorageFailure.Kind;
import io.raftd.storage.DataFiles.NoSpaceException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Wraps {@link DataFiles} so that the first I/O failure is permanent: every later call throws the
 * same exception. Continuing would be unsafe, because the contents of the disk are unknown after a
 * failed write or fsync. The next fsync can succeed even though the kernel has discarded the
 * unwritten data.
 *
 * <p>Methods whose names start with {@code try} are for optional writes. They return false on a
 * full disk instead of failing.
 */
final class FailStopFiles implements AutoCloseable {
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(1 << 18).asReadOnlyBuffer();

    private final DataFiles files;
    private @Nullable StorageFailure failure;

    FailStopFiles(DataFiles files) {
        this.files = files;
    }

    private interface Call<T> {
        T run() throws IOException;
    }

    private interface Action {
        void run() throws IOException;
    }

    boolean hasFailed() {
        return failure != null;
    }

    /** Rethrows the earlier failure, if there was one. */
    void check() {
        if (failure != null) {
            throw failure;
        }
    }

    List<String> list(String directory) {
        return call("list", directory, () -> files.list(directory));
    }

    long size(String file) {
        return call("read", file, () -> files.size(file));
    }

    int read(String file, long position, ByteBuffer into) {
        return call("read", file, () -> files.read(file, position, into));
    }

    /** Reads a whole file, or only its first {@code limit} bytes if it is longer. */
    byte[] readAll(String file, int limit) {
        ByteBuffer b = ByteBuffer.allocate((int) Math.min(size(file), limit));
        read(file, 0, b);
        return b.array();
    }

    void create(String file) {
        act("create", file, () -> files.create(file));
    }

    /** Works like {@link #create}, but returns false if the disk is full. */
    boolean tryCreate(String file) {
        return attempt("create", file, () -> files.create(file));
    }

    void write(String file, long position, ByteBuffer from) {
        act("write", file, () -> files.write(file, position, from));
    }

    /** Works like {@link #write}, but returns false if the disk is full. */
    boolean tryWrite(String file, long position, ByteBuffer from) {
        return attempt("write", file, () -> files.write(file, position, from));
    }

    /** Fills a range of the file with zeros. Returns false if the disk is full. */
    boolean tryZero(String file, long from, long to) {
        for (long at = from; at < to; at += ZEROS.capacity()) {
            if (!tryWrite(
                    file, at, ZEROS.duplicate().limit((int) Math.min(ZEROS.capacity(), to - at)))) {
                return false;
            }
        }
        return true;
    }

    void fsync(String file) {
        act("fsync", file, () -> files.fsync(file));
    }

    void truncate(String file, long size) {
        act("truncate", file, () -> files.truncate(file, size));
    }

    void rename(String from, String to) {
        act("rename", from, () -> files.rename(from, to));
    }

    void delete(String file) {
        act("delete", file, () -> files.delete(file));
    }

    void createDirectory(String directory) {
        act("create", directory, () -> files.createDirectory(directory));
    }

    void fsyncDirectory(String directory) {
        act("fsync", directory, () -> files.fsyncDirectory(directory));
    }

    long freeBytes() {
        return call("check the free space of", "", files::freeBytes);
    }

    boolean reservesRoom() {
        return files.reservesRoom();
    }

    /** Closes the files, even after a failure. */
    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException e) {
            throw failed("close", "", e);
        }
    }

    private void act(String what, String file, Action action) {
        call(what, file, () -> {
            action.run();
            return true;
        });
    }

    private boolean attempt(String what, String file, Action action) {
        return call(what, file, () -> {
            try {
                action.run();
                return true;
            } catch (NoSpaceException full) {
                return false;
            }
        });
    }

    private <T> T call(String what, String file, Call<T> call) {
        check();
        try {
            return call.run();
        } catch (IOException e) {
            failure = failed(what, file, e);
            throw failure;
        }
    }

    private static StorageFailure failed(String what, String file, IOException e) {
        String name = file.isEmpty() ? "the data directory" : file;
        return new StorageFailure(
                Kind.FAILED,
                "cannot %s %s: %s; next: %s, then start again"
                        .formatted(what, name, FileProblem.reason(e), advice(e)),
                e);
    }

    private static String advice(IOException e) {
        if (e instanceof NoSpaceException) {
            return "free some space";
        }
        if (e instanceof AccessDeniedException) {
            return "chown the file to the user that raftd runs as";
        }
        return FileProblem.reason(e).contains("Too many open files")
                ? "allow the process more open files (ulimit -n, or LimitNOFILE= of systemd)"
                : "check the disk";
    }
}
