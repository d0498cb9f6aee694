package io.raftd.storage.file;

import java.io.IOException;
import java.util.List;

/** Moves files to {@link DirectoryLayout#DAMAGED}, where a person can examine or delete them. */
public final class DamagedFiles {
    /** While this file exists, the others may have the only copy of a write, and must stay. */
    private static final String NEEDED = DirectoryLayout.DAMAGED + "/needed-until-rebuilt";

    private DamagedFiles() {}

    /** Works like {@link #setAside}, but nothing deletes the files until {@link #release}. */
    public static synchronized void keep(DataFiles files, List<String> damaged) throws IOException {
        setAside(files, List.of());
        // A crash must not leave older files beside the mark, as if they were part of this log.
        files.fsyncDirectory(DirectoryLayout.DAMAGED);
        files.create(NEEDED);
        files.release(NEEDED);
        files.fsyncDirectory(DirectoryLayout.DAMAGED);
        setAside(files, damaged);
    }

    /** Lets the files go when their space is needed, because other nodes have the data. */
    public static synchronized void release(DataFiles files) throws IOException {
        if (areNeeded(files)) {
            files.delete(NEEDED);
            files.fsyncDirectory(DirectoryLayout.DAMAGED);
        }
    }

    /** Deletes the files that {@link #keep} has set aside, if they are not released yet. */
    public static synchronized void drop(DataFiles files) throws IOException {
        if (areNeeded(files)) {
            release(files);
            clear(files);
        }
    }

    private static boolean areNeeded(DataFiles files) throws IOException {
        return has(files, NEEDED);
    }

    private static boolean has(DataFiles files, String file) throws IOException {
        int slash = file.indexOf('/');
        return files.list(file.substring(0, slash)).contains(file.substring(slash + 1));
    }

    /**
     * Durably moves the files, in this order, in place of those that were set aside before and are
     * not needed. A file that is missing is skipped.
     */
    public static void setAside(DataFiles files, List<String> damaged) throws IOException {
        String aside = DirectoryLayout.DAMAGED;
        files.createDirectory(aside);
        files.fsyncDirectory("");
        clear(files);
        for (String file : damaged) {
            files.release(file);
            int slash = file.indexOf('/');
            if (has(files, file)) {
                FileMove.move(files, file, unusedName(files, file));
                files.fsyncDirectory(aside);
                files.fsyncDirectory(file.substring(0, slash));
            }
        }
    }

    private static String unusedName(DataFiles files, String file) throws IOException {
        String name = DirectoryLayout.DAMAGED + file.substring(file.indexOf('/'));
        String unused = name;
        for (int i = 2; has(files, unused); i++) {
            unused = name + "." + i;
        }
        return unused;
    }

    /**
     * Sets aside a copy of a file that a rename is about to replace. The copy is only for a person
     * to examine, so there is none if the file is missing or unreadable, or if space is short.
     */
    public static void keepCopy(DataFiles files, String file) throws IOException {
        setAside(files, List.of());
        files.release(file);
        DataFiles.Stat found = files.stat(file);
        if (found == null || areNeeded(files) || files.freeBytes() < 2 * found.size()) {
            return;
        }
        String copy = DirectoryLayout.DAMAGED + file.substring(file.indexOf('/'));
        try {
            files.create(copy);
            FileMove.copy(files, file, copy);
            files.release(copy);
        } catch (IOException incomplete) {
            clear(files);
        }
        files.fsyncDirectory(DirectoryLayout.DAMAGED);
    }

    /** Deletes the files that were set aside, unless they are needed. Any thread may ask. */
    public static synchronized void clear(DataFiles files) throws IOException {
        if (areNeeded(files)) {
            return;
        }
        for (String name : files.list(DirectoryLayout.DAMAGED)) {
            files.delete(DirectoryLayout.DAMAGED + "/" + name);
        }
    }
}
