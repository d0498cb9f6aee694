package io.raftctl.offline;

import io.raftctl.offline.SnapshotFile.Contents;
import io.raftd.kv.NewClusterState;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.SnapshotReader;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;

/** A verified snapshot file from which a {@link NewCluster} is created. */
public final class NewClusterSource {
    private final RewindableFile file;
    private final NewClusterState state = new NewClusterState();
    private final SnapshotFile verified;
    private final Contents contents;

    /**
     * Reads and verifies the whole file, without holding its keys in memory.
     *
     * @throws DamageException if the file is corrupt
     * @throws DirectoryException if the file is unreadable
     */
    public NewClusterSource(RewindableFile file) {
        this.file = file;
        try {
            verified = SnapshotFile.open(file.input().name(), file.rewind(), state::open);
            contents = verified.end();
        } catch (IOException e) {
            throw file.input().unreadable(SnapshotFile.KIND, e);
        }
    }

    public Contents contents() {
        return contents;
    }

    SnapshotHeader header() {
        return verified.header();
    }

    /**
     * Reads the file again, and writes the new cluster's state. Call this only once.
     *
     * @param bump the amount to add to the file's revision
     * @throws DamageException if the file has changed since it was verified
     */
    void writeState(long bump, OutputStream out) throws IOException {
        try {
            SnapshotReader again = new SnapshotReader(file.rewind());
            state.write(verified.summary(), again.state(), bump, out);
            if (!again.end().digest().equals(contents.checksum())) {
                throw file.modified();
            }
        } catch (DamagedSnapshotException | EOFException e) {
            DamageException modified = file.modified();
            modified.initCause(e);
            throw modified;
        }
    }
}
