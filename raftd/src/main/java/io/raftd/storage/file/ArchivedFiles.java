package io.raftd.storage.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Locale;

/** Names the files in the directory {@code archive}, and moves files there. */
public final class ArchivedFiles {
    public static final String DIRECTORY = "archive";

    private ArchivedFiles() {}

    /** Returns the name for a log segment. It has both ends, so that a listing shows any gap. */
    public static String segment(long firstIndex, long lastIndex) {
        return String.format(Locale.ROOT, "%s/%020d-%020d.log", DIRECTORY, firstIndex, lastIndex);
    }

    /** Returns the name for a snapshot file of the data directory. */
    public static String snapshot(String file) {
        return DIRECTORY + file.substring(file.lastIndexOf('/'));
    }

    /** Returns the name of the empty file which says that the leader's snapshot was installed. */
    public static String installMark(long index) {
        return String.format(Locale.ROOT, "%s/%020d.installed", DIRECTORY, index);
    }

    /**
     * Takes a file out of its directory, as a deletion does. The caller must fsync that directory.
     * The archive is optional, so a file that cannot be moved there is deleted: the disk may be
     * full, or the log may be on another file system.
     */
    public static void moveOrDelete(DataFiles files, String file, String archived)
            throws IOException {
        try {
            files.createDirectory(DIRECTORY);
            files.rename(file, archived);
        } catch (DataFiles.NoSpaceException | FileSystemException notMoved) {
            files.delete(file);
        }
    }
}
