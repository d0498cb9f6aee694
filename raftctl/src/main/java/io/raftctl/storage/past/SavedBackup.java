package io.raftctl.storage.past;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.Text;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.DirectoryException;
import io.raftctl.storage.files.Gzip;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.SnapshotFile;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftd.files.ByteMeters;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.ShellWord;
import io.raftd.text.Step;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A verified {@code .snap} file in a directory of backups.
 *
 * @param contents null if the file is damaged or unreadable
 * @param error what is wrong with the file, or null
 */
public record SavedBackup(
        Path file, @Nullable Contents contents, @Nullable String error) {
    public static final Listing.Shape<SavedBackup> SHAPE = new Listing.Shape<>(
            "backups",
            List.of(
                    Column.of("FILE", backup -> backup.file.getFileName()),
                    Column.of(
                            "LAST-WRITE",
                            backup -> backup.get(
                                    c -> Text.clock(c.timeMs(), System.currentTimeMillis()))),
                    Column.of(
                            "KEYS",
                            backup -> backup.contents == null ? "damaged" : backup.contents.keys()),
                    Column.of("SIZE", backup -> backup.get(c -> Text.size(c.fileBytes()))),
                    Column.wide("INDEX", backup -> backup.get(Contents::index)),
                    Column.wide("CLUSTER", backup -> backup.get(Contents::clusterId))),
            SavedBackup::json);

    /** The pattern for the start of a name that {@code snapshot save DIR/} has given. */
    public static final String DATED_NAME = "raftd-\\d{8}T\\d{6}\\.\\d{3}Z";

    private static final Comparator<SavedBackup> BY_AGE = Comparator.comparing(
                    (SavedBackup backup) -> backup.get(Contents::timeMs),
                    Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(SavedBackup::file);

    /** Verifies all backups in a directory, and returns them oldest first. */
    public static List<SavedBackup> in(Path directory, ByteMeters meters) {
        return files(directory).stream()
                .map(file -> read(file, meters))
                .sorted(BY_AGE)
                .toList();
    }

    public static List<Path> files(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".snap")
                            || file.toString().endsWith(".snap" + Gzip.ENDING))
                    .filter(file -> Files.isRegularFile(file)
                            || Files.isSymbolicLink(file) && !Files.exists(file))
                    .toList();
        } catch (IOException e) {
            throw new Failure(
                            Files.notExists(directory) ? ErrorCode.NOT_FOUND : ErrorCode.FAILED,
                            "cannot list " + directory + ": " + FileProblem.reason(directory, e))
                    .withNext("specify a directory of backups");
        }
    }

    public static SavedBackup read(Path file, ByteMeters meters) {
        try {
            return new SavedBackup(
                    file,
                    SnapshotFile.read(new InputFile(file, InputStream.nullInputStream(), meters)),
                    null);
        } catch (DamageException | DirectoryException e) {
            Failure.checkInterrupted();
            return new SavedBackup(file, null, e.getMessage());
        }
    }

    /**
     * Returns the newest backup in a directory, and fails unless it is intact. Refuses to choose
     * between clusters, because the newest backup may be that of the empty cluster which has
     * replaced a lost one.
     */
    static Path newestIn(Path directory, Globals globals) {
        Map<String, SavedBackup> newest = new TreeMap<>();
        List<SavedBackup> all = in(directory, globals.progress());
        for (SavedBackup backup : all) {
            if (backup.contents != null) {
                newest.merge(
                        backup.contents.clusterId(),
                        backup,
                        (a, b) -> a.index() > b.index() ? a : b);
            }
        }

        if (newest.isEmpty()) {
            throw new Failure(
                            all.isEmpty() ? ErrorCode.NOT_FOUND : ErrorCode.CORRUPT,
                            directory + " has no intact backup")
                    .withDetails(all.stream()
                            .map(backup -> String.valueOf(backup.error))
                            .toList())
                    .withNext("specify a backup file, or a directory with .snap files");
        }
        if (newest.size() > 1) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            directory + " contains backups from " + newest.size() + " clusters")
                    .withNext(Step.of("specify one of the files; see")
                            .command("snapshot", "list", directory + "/", "-o", "wide"));
        }
        SavedBackup chosen = newest.values().iterator().next();
        for (SavedBackup backup : all) {
            if (backup.contents == null && !backup.isOlderThan(chosen)) {
                throw new Failure(
                                ErrorCode.CORRUPT,
                                backup.error + ", and it may be the newest backup")
                        .withNext("to use the newest intact backup, specify it: "
                                + ShellWord.of(chosen.file));
            } else if (backup.contents == null) {
                globals.warn(backup.error + "; this file does not count as a backup");
            }
        }
        return chosen.file;
    }

    /** Returns whether the header, the name or the time of this unusable file proves it older. */
    private boolean isOlderThan(SavedBackup intact) {
        Contents other = Objects.requireNonNull(intact.contents);
        try {
            SnapshotFile.Header header = Files.isReadable(file) ? SnapshotFile.header(file) : null;
            if (header != null) {
                return header.clusterId().equals(other.clusterId())
                        ? header.index() <= other.index()
                        : header.timeMs() < other.timeMs();
            }
            if (isDated(file) && isDated(intact.file)) {
                return file.compareTo(intact.file) < 0;
            }
            // Copying a directory changes the times of its files, so these cannot be compared.
            return Files.getLastModifiedTime(file).toMillis() < other.timeMs();
        } catch (IOException unknown) {
            return false;
        }
    }

    private static boolean isDated(Path file) {
        return String.valueOf(file.getFileName()).matches(DATED_NAME + "-.*");
    }

    private long index() {
        return contents == null ? 0 : contents.index();
    }

    private <T> @Nullable T get(Function<Contents, T> field) {
        return contents == null ? null : field.apply(contents);
    }

    private static void json(Json json, SavedBackup backup) {
        json.put("file", backup.file.toString())
                .put("clusterId", backup.<String>get(Contents::clusterId))
                .put("index", backup.<Long>get(Contents::index))
                .put("keys", backup.<Long>get(Contents::keys))
                .put("fileBytes", backup.<Long>get(Contents::fileBytes))
                .put("checksum", backup.<String>get(Contents::checksum))
                .time("createdAt", backup.get(Contents::timeMs))
                .put("valid", backup.contents != null)
                .put("error", backup.error);
    }
}
