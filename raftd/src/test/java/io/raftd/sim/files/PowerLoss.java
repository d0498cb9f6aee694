package io.raftd.sim.files;

import java.util.List;

/** Decides which of the changes that were not fsynced survive a power loss. */
interface PowerLoss {
    /** Returns whether the next creation, rename or deletion of a file survives. */
    boolean keepsName();

    /** Returns whether the next new directory is lost, with all its files. */
    boolean losesDirectory();

    /**
     * Returns whether a file can end up under both an old and a new name. Otherwise a rename within
     * a directory moves whichever file has survived under the old name.
     */
    boolean mayKeepBothNames();

    /** Applies what survives of one file's changes, which had led to {@code size} bytes. */
    void replay(List<FileContent.Change> changes, int size, FileBytes durable);

    /** Returns how many of {@code length} bytes at offset {@code at} lie in the first sector. */
    static int inSector(int at, int length) {
        return Math.min(length, CrashableFiles.SECTOR - at % CrashableFiles.SECTOR);
    }
}
