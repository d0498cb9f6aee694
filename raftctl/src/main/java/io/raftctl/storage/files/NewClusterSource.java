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
     * Reads and verifies the whole file, without holding its keys in memory. The SHA-256 is left to
     * {@link #writeState}, where it runs beside the write, unless this is a {@code dryRun}.
     *
     * @throws DamageException if the file is corrupt
     * @throws DirectoryException if the file is unreadable
     */
    public NewClusterSource(RewindableFile file, long nowMs, boolean dryRun) {
        this.file = file;
        try {
            verified = SnapshotFile.open(
                    file.input().name(),
                    file.rewind(),
                    dryRun,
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
     * @throws DamageException if the file has changed since the first pass, or has a wrong SHA-256
     */
    void writeState(long bump, OutputStream out) throws IOException {
        try {
            SnapshotReader again = new SnapshotReader(file.rewind());
            state.write(verified.summary(), again.state(), bump, out);
            again.end();
            if (!again.checksums().isSameFile(verified.checksums())) {
                throw file.modified();
            }
        } catch (DamagedSnapshotException e) {
            throw SnapshotFile.damaged(file.input().name(), e);
        } catch (EOFException e) {
            DamageException modified = file.modified();
            modified.initCause(e);
            throw modified;
        }
    }
}
