package io.raftd.storage.offline;

import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FileMove;

import java.io.IOException;

/**
 * Empties a stopped node's directory for a new cluster, by moving its data into a folder there. The
 * directory and its folders stay in place, because they may be mount points or links, and the
 * parent may belong to another user. So do the files that are not the node's.
 *
 * <p>From {@link #begin} to {@link #finish}, a marker file keeps the node from starting. After a
 * crash in between, repeat both.
 *
 * @param folder the name of the folder for the old data
 */
public record DirectoryReset(DataFiles files, String folder) {
    private String marker() {
        return folder + DirectoryLayout.UNFINISHED;
    }

    public boolean isUnfinished() throws IOException {
        return files.list("").contains(marker());
    }

    /** Returns whether the folder has all old data. The identity moves last. */
    public boolean hasMoved() throws IOException {
        return files.list(folder).contains(Identity.FILE);
    }

    /** Returns the size of the files that must be copied, because they are on another disk. */
    public long bytesToCopy() throws IOException {
        long bytes = 0;
        for (String from : DirectoryLayout.FOLDERS) {
            if (files.isMountedApart(from, folder)) {
                for (String name : files.list(from)) {
                    bytes += files.size(from + "/" + name);
                }
            }
        }
        return bytes;
    }

    /**
     * Leaves the directory without a node's data. Unless the reset {@link #isUnfinished}, the
     * folder must be missing or empty.
     */
    public void begin() throws IOException {
        if (!isUnfinished() && !files.list(folder).isEmpty()) {
            throw new IllegalStateException(folder + " is not empty");
        }
        files.createDirectory(folder);
        files.create(marker());
        fsync(folder, "");
        if (hasMoved()) {
            RestoredCluster.erase(files);
            return;
        }
        // Without the hard state, a release that does not know the marker refuses to start too.
        for (String file : DirectoryLayout.FILES) {
            if (files.stat(file) != null) {
                move(file);
            }
        }
        fsync(folder, "");
        for (String name : files.list("")) {
            if (DirectoryLayout.FOLDERS.contains(name)) {
                moveContents(name);
            }
        }
        move(Identity.FILE);
        fsync(folder, "");
    }

    private void moveContents(String from) throws IOException {
        files.createDirectory(folder + "/" + from);
        files.fsyncDirectory(folder);
        for (String name : files.list(from)) {
            move(from + "/" + name);
        }
        fsync(folder + "/" + from, from);
    }

    private void move(String file) throws IOException {
        FileMove.move(files, file, folder + "/" + file);
    }

    private void fsync(String target, String source) throws IOException {
        files.fsyncDirectory(target);
        files.fsyncDirectory(source);
    }

    /** Lets a node start on what the directory now has, which must be durable. */
    public void finish() throws IOException {
        files.delete(marker());
        files.fsyncDirectory("");
    }
}
