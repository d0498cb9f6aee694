package io.raftd.storage.file;

import io.raftd.node.port.StorageFailure;
import io.raftd.text.Advice;
import io.raftd.text.Step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names a node's own files, and tells them from other files in its data directory. */
public final class DirectoryLayout {
    /** The directory of the log's segments. */
    public static final String LOG = "log";

    /** The directory of the snapshots. */
    public static final String SNAPSHOTS = "snapshots";

    /** The directory of the history of changes. */
    public static final String HISTORY = "history";

    /** The directory of the damaged files that were last set aside. */
    public static final String DAMAGED = "damaged";

    /** The hint of the commit index. */
    public static final String COMMIT = "commit";

    /** A file of zeros, whose space the log takes if the disk suddenly fills up. */
    public static final String BALLAST = ".ballast";

    public static final String BACKUP_TIME = ".backup-time";
    public static final String LOG_REWRITTEN = ".log-rewritten";
    public static final String MEMBER_LIMITS = ".member-limits";
    public static final String RIGHTS_REVISION = ".rights-revision";

    /** The checksums of the newest snapshot, without which a start must hash that snapshot. */
    public static final String SNAPSHOT_DIGEST = ".snapshot-digest";

    /** An empty file which says that the keys have been behind TLS. It outlasts a recovery. */
    public static final String HAD_TLS = ".had-tls";

    /** The settings of the node's last start. They outlast a recovery. */
    public static final String LAST_START = ".last-start";

    /** Begins the name of a folder with the data of an earlier node, which raftd ignores. */
    public static final String OLD = "old-";

    /** Ends the name of a file which says that a recovery is replacing the node's data. */
    public static final String UNFINISHED = ".unfinished";

    /** The folders with a node's data. Each may be a link or a mount point. */
    public static final List<String> FOLDERS =
            List.of(LOG, SNAPSHOTS, HISTORY, DAMAGED, ArchivedFiles.DIRECTORY, "events");

    /** The files with a node's data, apart from its identity and those in the folders. */
    public static final List<String> FILES = List.of(
            "hardstate",
            COMMIT,
            BALLAST,
            BACKUP_TIME,
            LOG_REWRITTEN,
            MEMBER_LIMITS,
            RIGHTS_REVISION,
            SNAPSHOT_DIGEST,
            // Older releases have left these two, which nothing reads.
            ".member-levels",
            ".state-limited");

    /** The diagnostic messages of a detached node. */
    public static final String MESSAGES = "raftd.log";

    private static final Pattern SEGMENT = Pattern.compile("(\\d{20})\\.log");

    /** A node creates this file when it first starts. */
    private static final String IDENTITY = "identity";

    /** What any start creates, and which says nothing about the node. */
    private static final Set<String> SCRATCH =
            Set.of(DirectoryLock.FILE, DirectoryLock.HIDDEN, "native");

    /** The suffix of a temporary file that will be renamed into place. */
    static final String TEMP_SUFFIX = ".tmp";

    private DirectoryLayout() {}

    /** Returns the folder that holds a file, or "" for the data directory itself. */
    static String folderOf(String file) {
        return file.substring(0, Math.max(0, file.lastIndexOf('/')));
    }

    /** Returns the first index encoded in a segment's file name, or 0 for any other name. */
    public static long firstIndexOfSegment(String name) {
        return SEGMENT.matcher(name).matches() && name.compareTo("09223372036854775808") < 0
                ? Long.parseLong(name, 0, 20, 10)
                : 0;
    }

    /** Returns whether a node keeps its state under this name. */
    public static boolean isData(String name) {
        return name.equals(IDENTITY)
                || FILES.contains(name)
                || FOLDERS.contains(name)
                || SCRATCH.contains(name);
    }

    static boolean isOwn(String name) {
        return isData(name) || name.endsWith(TEMP_SUFFIX);
    }

    /**
     * Returns the sorted names in a directory. Omits hidden files and {@code lost+found}, because
     * the system and its tools can create them anywhere, and the messages, which are no data.
     */
    public static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(p -> p.getFileName().toString())
                    .filter(name -> !name.startsWith(".") && !name.equals("lost+found"))
                    .filter(name -> !name.startsWith(MESSAGES))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Returns the files that raftd did not create. Such files suggest that the directory was chosen
     * by mistake. Returns an empty list if the directory has an identity file, also among its old
     * data, because a node already uses such a directory.
     */
    public static List<String> foreign(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        List<String> names = names(directory);
        return names.contains(IDENTITY)
                        || names.stream()
                                .anyMatch(name -> name.startsWith(OLD)
                                        && Files.exists(directory.resolve(name).resolve(IDENTITY)))
                ? List.of()
                : names.stream()
                        .filter(name -> !isOwn(name) && !name.startsWith(OLD))
                        .toList();
    }

    /** Lists what keeps a directory from counting as empty. Empty folders and old data do not. */
    public static List<String> contents(DataFiles files) throws IOException {
        List<String> found = new ArrayList<>();
        for (String name : files.list("")) {
            boolean ignored = SCRATCH.contains(name)
                    || name.startsWith(OLD) && !name.endsWith(UNFINISHED)
                    || FOLDERS.contains(name) && isEmptyFolder(files, name);
            if (!ignored) {
                found.add(name);
            }
        }
        return found;
    }

    private static boolean isEmptyFolder(DataFiles files, String name) throws IOException {
        try {
            return files.list(name).isEmpty();
        } catch (NotDirectoryException aFile) {
            return false;
        }
    }

    /** Fails if these names of a directory show that a recovery has stopped halfway. */
    public static void checkFinished(List<String> names) {
        for (String name : names) {
            if (name.startsWith(OLD) && name.endsWith(UNFINISHED)) {
                Step again = Step.of("finish it:")
                        .command("recover", "apply", "PLAN", StorageFailure.DATA_DIR);
                throw new StorageFailure(
                        StorageFailure.Kind.FOREIGN,
                        new Advice(name + ": a recovery was interrupted", List.of(again)),
                        null);
            }
        }
    }
}
