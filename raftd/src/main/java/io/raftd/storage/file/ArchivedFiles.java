package io.raftd.storage.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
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

    /**
     * Durably deletes the archived snapshots. The archive is optional, so this gives up on one that
     * is inaccessible, of which each pruning warns.
     */
    public static void deleteSnapshots(DataFiles files) throws IOException {
        try {
            for (String name : files.list(DIRECTORY)) {
                if (name.endsWith(".snap")) {
                    files.delete(DIRECTORY + "/" + name);
                    files.fsyncDirectory(DIRECTORY);
                }
            }
        } catch (FileSystemException e) {
            if (e instanceof NoSuchFileException) {
                // A pruning was faster.
                deleteSnapshots(files);
            }
        }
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
