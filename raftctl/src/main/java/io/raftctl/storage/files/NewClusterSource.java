package io.raftctl.storage.files;

import io.raftctl.storage.DamageException;
import io.raftctl.storage.files.SnapshotFile.Contents;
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
    public NewClusterSource(RewindableFile file, long nowMs) {
        this.file = file;
        try {
            verified = SnapshotFile.open(
                    file.input().name(),
                    file.rewind(),
                    (header, in) -> state.open(
                            in, RestoreRule.ofNewCluster(nowMs - header.point().wallTimeMs())));
            contents = verified.end();
        } catch (IOException e) {
            throw file.input().unreadable(SnapshotFile.KIND, e);
        }
    }

    public Contents contents() {
        return contents;
    }

    /**
     * Returns how many keys of the file the new cluster does not get, because they have expired.
     */
    public long expiredKeys() {
        return state.droppedKeys();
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
            SnapshotReader again = new SnapshotReader(file.rewind(), verified.checksums());
            state.write(verified.summary(), again.state(), bump, out);
            again.end();
        } catch (DamagedSnapshotException | EOFException e) {
            DamageException modified = file.modified();
            modified.initCause(e);
            throw modified;
        }
    }
}
