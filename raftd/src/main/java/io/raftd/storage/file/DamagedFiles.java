package io.raftd.storage.file;

import java.io.IOException;
import java.util.List;

/** Moves files to {@link DirectoryLayout#DAMAGED}, where a person can examine or delete them. */
public final class DamagedFiles {
    private DamagedFiles() {}

    /**
     * Durably moves the files, in this order, in place of those that were set aside before. A file
     * that is missing is skipped.
     */
    public static void setAside(DataFiles files, List<String> damaged) throws IOException {
        String aside = DirectoryLayout.DAMAGED;
        files.createDirectory(aside);
        files.fsyncDirectory("");
        clear(files);
        for (String file : damaged) {
            files.release(file);
            int slash = file.indexOf('/');
            if (files.list(file.substring(0, slash)).contains(file.substring(slash + 1))) {
                FileMove.move(files, file, aside + file.substring(slash));
                files.fsyncDirectory(aside);
                files.fsyncDirectory(file.substring(0, slash));
            }
        }
    }

    /**
     * Sets aside a copy of a file that a rename is about to replace. The copy is only for a person
     * to examine, so there is none if the file is missing or unreadable, or if space is short.
     */
    public static void keepCopy(DataFiles files, String file) throws IOException {
        setAside(files, List.of());
        files.release(file);
        DataFiles.Stat found = files.stat(file);
        if (found == null || files.freeBytes() < 2 * found.size()) {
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

    /** Deletes the files that were set aside. Two threads may ask for that at once. */
    public static synchronized void clear(DataFiles files) throws IOException {
        for (String name : files.list(DirectoryLayout.DAMAGED)) {
            files.delete(DirectoryLayout.DAMAGED + "/" + name);
        }
    }
}
