package io.raftd.storage.file;

import io.raftd.files.FileProblem;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.storage.file.DataFiles.NoSpaceException;
import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Wraps {@link DataFiles} so that the first failure of a change is permanent: every later call
 * throws the same exception. Continuing would be unsafe, because the contents of the disk are
 * unknown after a failed write or fsync. The next fsync can succeed even though the kernel has
 * discarded the unwritten data. A failed read, a missing file or a denied access leaves no such
 * doubt, and fails only the one call. So does a full disk, unless an fsync reports it.
 *
 * <p>Methods whose names start with {@code try} are for optional writes. They return false on a
 * full disk instead of failing.
 */
public final class FailStopFiles implements AutoCloseable {
    /**
     * Linux caches a file in pieces as large as the writes that filled it, and treats a whole piece
     * as dirty. Long runs of zeros would make each small entry that follows expensive.
     */
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(16 << 10).asReadOnlyBuffer();

    private final DataFiles files;
    private @Nullable StorageFailure failure;
    private @Nullable String deniedIn;

    public FailStopFiles(DataFiles files) {
        this.files = files;
    }

    /** An operation on the wrapped files. */
    public interface Call<T> {
        T run() throws IOException;
    }

    interface Action {
        void run() throws IOException;
    }

    /** Returns the wrapped files, for a file whose failures do not matter. */
    public DataFiles unguarded() {
        return files;
    }

    public boolean hasFailed() {
        return failure != null;
    }

    /** Rethrows the earlier failure, if there was one. */
    public void check() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Fails if a change was denied, and its directory is still not writable. */
    public void checkAccess() {
        String directory = deniedIn;
        if (directory != null) {
            look("write to", directory, () -> {
                files.checkWritable(directory);
                return true;
            });
            deniedIn = null;
        }
    }

    public List<String> list(String directory) {
        return look("list", directory, () -> files.list(directory));
    }

    public long size(String file) {
        return look("read", file, () -> files.size(file));
    }

    public DataFiles.@Nullable Stat stat(String name) {
        return look("look for", name, () -> Optional.ofNullable(files.stat(name)))
                .orElse(null);
    }

    public void release(String file) {
        act("close", file, () -> files.release(file));
    }

    public int read(String file, long position, ByteBuffer into) {
        return look("read", file, () -> files.read(file, position, into));
    }

    /** Reads a whole file, or only its first {@code limit} bytes if it is longer. */
    public byte[] readAll(String file, int limit) {
        ByteBuffer b = ByteBuffer.allocate((int) Math.min(size(file), limit));
        read(file, 0, b);
        return b.array();
    }

    public void create(String file) {
        act("create", file, () -> files.create(file));
    }

    /** Works like {@link #create}, but returns false if the disk is full. */
    public boolean tryCreate(String file) {
        return attempt("create", file, () -> files.create(file));
    }

    public void write(String file, long position, ByteBuffer from) {
        act("write", file, () -> files.write(file, position, from));
    }

    /** Works like {@link #write}, but deletes {@link OptionalFiles} if the disk is full. */
    public void writeDisplacing(String file, long position, ByteBuffer from) {
        displacing(file, () -> files.write(file, position, from.duplicate()));
    }

    /** Creates a file with this content, and deletes {@link OptionalFiles} if the disk is full. */
    public void createDisplacing(String file, ByteBuffer content) {
        displacing(file, () -> files.create(file));
        writeDisplacing(file, 0, content);
    }

    private void displacing(String file, Action write) {
        act("write", file, () -> {
            try {
                write.run();
            } catch (NoSpaceException full) {
                OptionalFiles.displace(files, file, write, full);
            }
        });
    }

    /** Works like {@link #write}, but returns false if the disk is full. */
    public boolean tryWrite(String file, long position, ByteBuffer from) {
        return attempt("write", file, () -> files.write(file, position, from));
    }

    /**
     * Replaces a file at the top of the directory, atomically and durably. Returns false if the
     * disk is full.
     */
    public boolean tryReplace(String file, ByteBuffer content) {
        String temporary = file + ".tmp";
        release(file);
        if (!tryCreate(temporary) || !tryWrite(temporary, 0, content)) {
            return false;
        }
        fsync(temporary);
        rename(temporary, file);
        fsyncDirectory("");
        return true;
    }

    /** Fills a range of the file with zeros. Returns false if the disk is full. */
    public boolean tryZero(String file, long from, long to) {
        for (long at = from; at < to; at += ZEROS.capacity()) {
            if (!tryWrite(
                    file, at, ZEROS.duplicate().limit((int) Math.min(ZEROS.capacity(), to - at)))) {
                return false;
            }
        }
        return true;
    }

    public void fsync(String file) {
        sync(file, () -> files.fsync(file));
    }

    private void sync(String name, Action fsync) {
        act("fsync", name, () -> {
            try {
                fsync.run();
            } catch (NoSpaceException dataLost) {
                failure = failed("fsync", name, dataLost, false);
                throw failure;
            }
        });
    }

    public void truncate(String file, long size) {
        act("truncate", file, () -> files.truncate(file, size));
    }

    public void rename(String from, String to) {
        act("rename", from, () -> files.rename(from, to));
    }

    /** Deletes a file, unless another program has. */
    public void delete(String file) {
        remove(file, () -> files.delete(file));
    }

    private void remove(String file, Action removal) {
        act("delete", file, () -> {
            try {
                removal.run();
            } catch (NoSuchFileException gone) {
                files.release(file);
            }
        });
    }

    /** See {@link FileMove#move}. */
    public void move(String from, String to) {
        act("move", from, () -> FileMove.move(files, from, to));
    }

    /** See {@link ArchivedFiles#moveOrDelete}. */
    public void archive(String file, String archived) {
        remove(file, () -> ArchivedFiles.moveOrDelete(files, file, archived));
    }

    /** See {@link DamagedFiles#setAside}. */
    public void setAside(List<String> damaged) {
        act("move files to", DirectoryLayout.DAMAGED, () -> DamagedFiles.setAside(files, damaged));
    }

    /** See {@link DamagedFiles#keep}. */
    public void keepAside(List<String> damaged) {
        act("move files to", DirectoryLayout.DAMAGED, () -> DamagedFiles.keep(files, damaged));
    }

    /** See {@link DamagedFiles#release}. */
    public void releaseAside() {
        act("change", DirectoryLayout.DAMAGED, () -> DamagedFiles.release(files));
    }

    public void createDirectory(String directory) {
        act("create", directory, () -> files.createDirectory(directory));
    }

    public void fsyncDirectory(String directory) {
        sync(directory, () -> files.fsyncDirectory(directory));
    }

    /** Returns the free space of the log's file system. */
    public long freeBytes() {
        return look("check the free space of", "", () -> files.freeBytes(DirectoryLayout.LOG));
    }

    public boolean reservesSpace() {
        return files.reservesSpace();
    }

    /** Closes the files, even after a failure. */
    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException e) {
            throw failed("close", "", e, false);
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

    private <T> T look(String what, String file, Call<T> call) {
        check();
        try {
            return call.run();
        } catch (IOException e) {
            throw failed(what, file, e, true);
        }
    }

    /** Runs an operation whose failure reads "cannot WHAT FILE". */
    public <T> T call(String what, String file, Call<T> call) {
        check();
        try {
            return call.run();
        } catch (AccessDeniedException e) {
            deniedIn = DirectoryLayout.folderOf(file);
            throw failed(what, file, e, true);
        } catch (NoSuchFileException e) {
            throw failed(what, file, e, true);
        } catch (NoSpaceException e) {
            throw StorageFailure.full(problem(what, file, e), e);
        } catch (IOException e) {
            failure = failed(what, file, e, false);
            throw failure;
        }
    }

    /** Returns the failure of a write that is known not to fit. */
    public static StorageFailure noSpace(String file) {
        IOException e = new NoSpaceException(file, new IOException("too little free space"));
        return StorageFailure.full(problem("write", file, e), e);
    }

    private static StorageFailure failed(
            String what, String file, IOException e, boolean repeatable) {
        return new StorageFailure(Kind.FAILED, problem(what, file, e), e, repeatable);
    }

    private static Advice problem(String what, String file, IOException e) {
        String name = file.isEmpty() ? "the data directory" : file;
        return Advice.of(
                "cannot " + what + " " + name + ": " + FileProblem.reason(e),
                advice(e) + ", then start again");
    }

    private static String advice(IOException e) {
        if (e instanceof NoSpaceException) {
            return "free some space";
        }
        if (e instanceof AccessDeniedException) {
            return "chown the file to the user that raftd runs as";
        }
        return FileProblem.reason(e).contains("Too many open files")
                ? "raise the open file limit (ulimit -n, or LimitNOFILE= in the systemd unit)"
                : "check the disk";
    }
}
