package io.raftd.storage.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /** A file of zeros, whose space the log takes if the disk suddenly fills up. */
    public static final String BALLAST = ".ballast";

    /** The diagnostic messages of a detached node. */
    public static final String MESSAGES = "raftd.log";

    private static final Pattern SEGMENT = Pattern.compile("(\\d{20})\\.log");

    /** A node creates this file when it first starts. */
    private static final String IDENTITY = "identity";

    private static final Set<String> OWN = Set.of(
            DirectoryLock.FILE,
            DirectoryLock.HIDDEN,
            IDENTITY,
            "hardstate",
            "commit",
            LOG,
            SNAPSHOTS,
            HISTORY,
            DAMAGED,
            ArchivedFiles.DIRECTORY,
            "events",
            "native");

    /** The suffix of a temporary file that will be renamed into place. */
    private static final String TEMP_SUFFIX = ".tmp";

    private DirectoryLayout() {}

    /** Returns the first index encoded in a segment's file name, or 0 for any other name. */
    public static long firstIndexOfSegment(String name) {
        return SEGMENT.matcher(name).matches() && name.compareTo("09223372036854775808") < 0
                ? Long.parseLong(name, 0, 20, 10)
                : 0;
    }

    /** Returns whether a node keeps its state under this name. */
    public static boolean isData(String name) {
        return OWN.contains(name) || name.equals(BALLAST);
    }

    static boolean isOwn(String name) {
        return OWN.contains(name) || name.endsWith(TEMP_SUFFIX);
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
     * by mistake. Returns an empty list if the directory has an identity file, because a node
     * already uses such a directory.
     */
    public static List<String> foreign(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        List<String> names = names(directory);
        return names.contains(IDENTITY)
                ? List.of()
                : names.stream().filter(name -> !isOwn(name)).toList();
    }
}
