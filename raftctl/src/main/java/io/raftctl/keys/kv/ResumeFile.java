package io.raftctl.keys.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.raftctl.cli.Failure;
import io.raftctl.cli.OutputFiles;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.JsonFields;
import io.raftd.files.AtomicFile;
import io.raftd.files.FileProblem;
import io.raftd.files.TextFile;
import io.raftd.protocol.ErrorCode;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/**
 * The file in which {@code kv watch --resume} saves its place. The place is the position from which
 * a restarted watch continues. A new place is first written to {@code FILE.next}, and takes effect
 * when that file is renamed to {@code FILE}. A lock on {@code FILE.lock} prevents two watches from
 * using the same file.
 *
 * <p>A signal interrupts the watch's thread, and an interrupt would abort a write to a
 * {@link FileChannel}. The place is therefore saved without such a channel, so that finished work
 * is always recorded.
 */
final class ResumeFile implements Closeable {
    private final Path path;
    private final String prefix;
    private final FileChannel lock;
    private @Nullable WatchPlace saved;
    private boolean hasValue;

    ResumeFile(Path name, String prefix) {
        this.prefix = prefix;
        Path target = OutputFiles.target(name, true).toAbsolutePath();
        try {
            path = requireNonNull(target.getParent()).toRealPath().resolve(target.getFileName());
            Path lockFile = Path.of(path + ".lock");
            if (Files.notExists(lockFile)) {
                checkUnused(next());
                checkUnused(value());
            }
            lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw failed(name, e);
        }
    }

    /** Refuses a file that exists before the first watch, which would replace it. */
    private void checkUnused(Path file) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            file + " already exists, and the watch would overwrite it")
                    .withNext("pass another name to --resume, or move that file");
        }
    }

    Path path() {
        return path;
    }

    Path next() {
        return Path.of(path + ".next");
    }

    Path value() {
        return Path.of(path + ".value");
    }

    /**
     * Writes the standard input for the watch's command to the file {@link #value}. A pipe would be
     * unsafe: if raftctl were killed, the input would end early, and the command could succeed with
     * only a part of the value.
     */
    void storeValue(byte[] bytes) {
        try {
            Files.deleteIfExists(value());
            Files.createFile(
                    value(),
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            hasValue = true;
            Files.write(value(), bytes);
        } catch (IOException e) {
            throw failed(path, e);
        }
    }

    /** Fails if another watch uses the file. */
    void lock() throws IOException {
        if (lock.tryLock() == null) {
            throw new Failure(ErrorCode.REFUSED, "another watch uses " + path)
                    .withNext("stop that watch, or give each watch its own file");
        }
    }

    /** Returns the saved place, or null if the file is absent or empty. */
    @Nullable
    WatchPlace read() throws IOException {
        String text = Files.notExists(path) ? "" : TextFile.read(path);
        if (text.isBlank()) {
            return null;
        }
        try {
            JsonFields fields = JsonFields.of(text);
            if (!fields.string("prefix").equals(prefix)) {
                throw Failure.usage(path + " belongs to a watch of '" + fields.string("prefix")
                                + "', not of '" + prefix + "'")
                        .withNext("give each watch its own file");
            }
            saved = new WatchPlace(
                    fields.string("clusterId"),
                    fields.number("revision"),
                    fields.bool("listing"),
                    fields.number("handled"));
            if (saved.revision() < 1 || saved.handled() < 0) {
                throw new IllegalArgumentException("a number is out of range");
            }
            return saved;
        } catch (IllegalArgumentException e) {
            throw Failure.usage(path + " was not written by kv watch --resume: " + e.getMessage())
                    .withNext("pass a new file to --resume; the watch then starts with the"
                            + " current keys");
        }
    }

    /** Saves a place durably. Does nothing if that place is already saved. */
    void save(WatchPlace place) {
        if (place.equals(saved)) {
            return;
        }
        prepare(place);
        try {
            AtomicFile.move(next(), path);
        } catch (IOException e) {
            throw failed(path, e);
        }
        saved = place;
    }

    /** Writes a place to {@link #next}. */
    void prepare(WatchPlace place) {
        String text = Json.object(json -> json.put("clusterId", place.cluster())
                .put("prefix", prefix)
                .put("revision", place.revision())
                .put("listing", place.listing())
                .put("handled", place.handled()));
        try (FileOutputStream out = new FileOutputStream(next().toFile())) {
            out.write((text + "\n").getBytes(UTF_8));
            out.getFD().sync();
        } catch (IOException e) {
            throw failed(path, e);
        }
    }

    /**
     * Fsyncs the directory after {@link #next} has been renamed, so that the new place is durable.
     */
    void renamed(WatchPlace place) {
        try {
            AtomicFile.fsyncDirectory(AtomicFile.directory(path));
        } catch (IOException e) {
            throw failed(path, e);
        }
        saved = place;
    }

    private static Failure failed(Path file, IOException e) {
        return new Failure(
                        ErrorCode.FAILED,
                        "cannot save the watch's progress in " + file + ": "
                                + FileProblem.reason(e))
                .withNext("check the directory's permissions and free space");
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            if (hasValue) {
                Files.deleteIfExists(value());
            }
        }
    }
}
