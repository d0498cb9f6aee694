package io.raftd.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AtomicMoveNotSupportedException;

/** Moves a file between two folders of a data directory, which may be links to different disks. */
public final class FileMove {
    private static final int COPY_BYTES = 1 << 20;

    private FileMove() {}

    /**
     * Renames a file, or else copies and deletes it. The caller must fsync the new folder, and then
     * the old one. A crash can leave the file in both, or a temporary copy in the new one.
     */
    public static void move(DataFiles files, String from, String to) throws IOException {
        try {
            files.rename(from, to);
        } catch (AtomicMoveNotSupportedException otherDisk) {
            String temporary = to + DirectoryLayout.TEMP_SUFFIX;
            files.create(temporary);
            try {
                copy(files, from, temporary);
            } catch (DataFiles.NoSpaceException full) {
                files.delete(temporary);
                throw full;
            }
            files.rename(temporary, to);
            files.release(to);
            files.fsyncDirectory(to.substring(0, to.lastIndexOf('/')));
            files.delete(from);
        }
    }

    static void copy(DataFiles files, String from, String to) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
        for (long at = 0; files.read(from, at, buffer.clear()) > 0; at += buffer.limit()) {
            files.write(to, at, buffer.flip());
        }
        files.fsync(to);
    }
}
