package io.raftd.host;

import io.raftd.config.ExitException;
import io.raftd.config.Setting;
import io.raftd.files.AtomicFile;
import io.raftd.files.FileKind;
import io.raftd.files.FileProblem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A file of one line that exists only while the node runs, such as a pid file. The node locks it,
 * so that another one can tell it from a file that a crash has left. A stream only gets the line.
 */
public final class MarkerFile {
    private static final int MAX_BYTES = 1024;

    private final Setting setting;
    private final @Nullable Path path;
    private @Nullable FileChannel locked;

    /** If {@code path} is null, all methods do nothing. */
    public MarkerFile(Setting setting, @Nullable Path path) {
        this.setting = setting;
        this.path = path;
    }

    /** Throws ExitException if the file could not be written once {@code leaving} has ended. */
    void check(@Nullable LocalProcess leaving) {
        try {
            if (path == null || FileKind.of(path) == FileKind.STREAM) {
                return;
            }
            String obstacle = obstacle(path, leaving);
            if (obstacle != null) {
                throw ExitException.usage(
                        setting.flag() + " " + path + " " + obstacle,
                        "set " + setting.flag() + " to a file that only this node uses");
            }
            if (!Files.isSymbolicLink(path) || Files.exists(path)) {
                Path directory =
                        AtomicFile.directory(path.toFile().getCanonicalFile().toPath());
                directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE);
            }
        } catch (IOException e) {
            throw failed("write", e);
        }
    }

    /** Removes what an earlier process has left. Throws ExitException for any other file. */
    public void clear() {
        check(null);
        try {
            removeIfLeftOver();
        } catch (IOException e) {
            throw failed("replace", e);
        }
    }

    public void write(String line) {
        if (path == null) {
            return;
        }
        clear();
        try {
            AtomicFile.replace(path, line + "\n", null, false);
            if (FileKind.of(path) == FileKind.REGULAR) {
                FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE);
                locked = channel;
                // Another start may be testing the lock.
                Polling polling = new Polling(Duration.ofSeconds(1));
                while (channel.tryLock() == null) {
                    if (!polling.pause()) {
                        throw new IOException("another process has locked it");
                    }
                }
            }
        } catch (IOException e) {
            throw failed("write", e);
        }
    }

    /** Removes the written file, unless somebody else's has taken its place. */
    public void remove() {
        try {
            if (locked != null) {
                locked.close();
                locked = null;
                removeIfLeftOver();
            }
        } catch (IOException e) {
            throw failed("remove", e);
        }
    }

    /** A link to the file always stays. */
    private void removeIfLeftOver() throws IOException {
        if (path != null && FileKind.of(path) == FileKind.REGULAR && obstacle(path, null) == null) {
            Files.deleteIfExists(path.toRealPath());
        }
    }

    /** Returns why an existing file must stay, or null. */
    private static @Nullable String obstacle(Path path, @Nullable LocalProcess leaving)
            throws IOException {
        if (FileKind.of(path) != FileKind.REGULAR) {
            return null;
        }
        boolean readable = Files.isReadable(path);
        boolean small = Files.size(path) <= MAX_BYTES;
        List<String> lines = readable && small
                ? Files.readAllLines(path, StandardCharsets.ISO_8859_1)
                : List.of();
        if (!small || lines.size() > 1) {
            return "already contains unrelated data, which would be overwritten";
        }
        Optional<LocalProcess> owner = FileLocks.owner(path);
        // Where the kernel names no owners, the lock is presumably that of the leaving process.
        boolean taken = owner.isPresent()
                ? !owner.get().equals(leaving)
                : readable
                        && FileLocks.isLocked(path)
                        && (leaving == null || FileLocks.areListed());
        return taken
                ? "belongs to " + owner.map(String::valueOf).orElse("a process")
                        + ", which is still running"
                : null;
    }

    private ExitException failed(String action, IOException e) {
        return ExitException.usage(
                "cannot " + action + " " + path + ": " + FileProblem.reason(e),
                "set " + setting.flag()
                        + " to a path in an existing directory that raftd can write to");
    }
}
