package io.raftctl.backup.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.storage.files.Gzip;
import io.raftctl.storage.past.SavedBackup;
import io.raftd.files.ByteMeters;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names and prunes the backup files of one cluster in a directory. Each file's name contains the
 * cluster's id and the time of the backup. This class never touches files with another cluster's id
 * or with unrelated names. So if a cluster is lost and replaced by a new, empty cluster, the new
 * cluster's backups do not cause the old backups to be deleted.
 */
final class BackupDirectory {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /**
     * If a temporary file has not changed for this long, it is assumed to be left over from a
     * killed process.
     */
    private static final Duration ABANDONED = Duration.ofHours(1);

    private final Path directory;
    private final String suffix;
    private final boolean compress;

    /** {@code compress} decides only the name of the next backup. Both kinds count alike. */
    BackupDirectory(Path directory, UUID cluster, boolean compress) {
        this.compress = compress;
        this.directory = directory;
        this.suffix = "-" + cluster.toString().substring(0, 8) + ".snap";
    }

    /**
     * Creates the directory if necessary, deletes abandoned temporary files, and returns the path
     * for a new backup.
     */
    Path prepare(Instant now) {
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(
                        directory,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
            }
            for (Path file : newestFirst("\\.tmp-\\d+")) {
                if (file.toFile().lastModified() < now.minus(ABANDONED).toEpochMilli()) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot store backups in " + directory + ": "
                                    + FileProblem.reason(directory, e))
                    .withNext("choose a directory that you can write to");
        }
        return fileAt(now);
    }

    Path fileAt(Instant now) {
        return directory.resolve(
                "raftd-" + TIME.format(now) + suffix + (compress ? Gzip.ENDING : ""));
    }

    /**
     * Deletes the oldest backups until {@code keep} intact backups remain, and returns the deleted
     * files. {@code saved} is the backup that was just written. Newer files are ignored, so that
     * two concurrent commands cannot delete each other's new backup.
     */
    List<Path> prune(Path saved, long keep, ByteMeters meters, Consumer<String> warn) {
        List<Path> deleted = new ArrayList<>();
        try {
            for (Path file : beyond(saved, keep, meters, warn)) {
                if (Files.deleteIfExists(file)) {
                    deleted.add(file);
                }
            }
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.PARTLY_DONE,
                            "saved " + saved + ", but cannot delete older backups")
                    .withDetails(List.of(FileProblem.reason(saved, e)))
                    .withNext("check the permissions of " + directory);
        }
        return deleted;
    }

    /** Returns the files that {@link #prune} would delete. */
    List<Path> surplus(Path next, long keep, ByteMeters meters, Consumer<String> warn) {
        try {
            return Files.exists(directory) ? beyond(next, keep, meters, warn) : List.of();
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot list " + directory + ": " + FileProblem.reason(directory, e))
                    .withNext("check its permissions");
        }
    }

    private List<Path> beyond(Path saved, long keep, ByteMeters meters, Consumer<String> warn)
            throws IOException {
        List<Path> surplus = new ArrayList<>();
        long good = 1;
        for (Path file : newestFirst("")) {
            if (file.compareTo(saved) >= 0) {
                continue;
            }
            if (good < keep) {
                good += isGood(file, meters, warn) ? 1 : 0;
            } else {
                surplus.add(file);
            }
        }
        return surplus;
    }

    private static boolean isGood(Path file, ByteMeters meters, Consumer<String> warn) {
        String error = SavedBackup.read(file, meters).error();
        if (error != null) {
            warn.accept(error + "; this file does not count as a backup");
        }
        return error == null;
    }

    private List<Path> newestFirst(String ending) throws IOException {
        Pattern name = Pattern.compile(SavedBackup.DATED_NAME + Pattern.quote(suffix) + "("
                + Pattern.quote(Gzip.ENDING) + ")?" + ending);
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(
                            file -> name.matcher(file.getFileName().toString()).matches())
                    .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }
}
