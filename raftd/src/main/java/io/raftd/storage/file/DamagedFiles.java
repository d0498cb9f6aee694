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

    /** Deletes the files that were set aside. Two threads may ask for that at once. */
    public static synchronized void clear(DataFiles files) throws IOException {
        for (String name : files.list(DirectoryLayout.DAMAGED)) {
            files.delete(DirectoryLayout.DAMAGED + "/" + name);
        }
    }
}
