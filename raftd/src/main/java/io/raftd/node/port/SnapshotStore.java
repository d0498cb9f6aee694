package io.raftd.node.port;

import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the snapshots of one node.
 *
 * <p>All methods run on a background thread, one call at a time, and may block for a long time.
 * Another thread may write to the log meanwhile. An IOException means only that the current call
 * failed. Existing snapshots and the log are unaffected.
 */
public interface SnapshotStore {
    /**
     * Durably writes a snapshot of the state. Older snapshots stay until {@link #retain} is called.
     */
    Snapshot write(SnapshotPoint point, StateMachine.View state) throws IOException;

    /**
     * Reads {@code maxBytes} bytes of a stored snapshot, starting at {@code offset}. Returns fewer
     * bytes if the end of the snapshot is reached.
     *
     * @throws IOException if the snapshot was deleted or cannot be read
     */
    byte[] read(Snapshot snapshot, long offset, int maxBytes) throws IOException;

    /**
     * Reads a whole stored snapshot to check that it is intact.
     *
     * @throws StorageFailure if the snapshot is corrupt
     * @throws IOException if the snapshot was deleted or cannot be read
     */
    void verify(Snapshot snapshot) throws IOException;

    /**
     * Returns how many bytes of an incoming snapshot are already stored. After a broken connection
     * or a restart, the transfer resumes at this offset.
     */
    long staged(Snapshot snapshot) throws IOException;

    /**
     * Stores a chunk of an incoming snapshot, and returns the total number of bytes stored.
     * Discards any other partly received snapshot. {@code offset} must not exceed {@link #staged}.
     */
    long stage(Snapshot snapshot, long offset, byte[] bytes) throws IOException;

    /**
     * Verifies a completely received snapshot, stores it durably under its final name, and returns
     * its state. If verification fails, discards the bytes and returns null. The transfer then
     * restarts.
     *
     * @param reader the state machine that parses the snapshot. It can be any instance of the class
     *     that wrote the snapshot.
     */
    @Nullable
    StateMachine install(Snapshot snapshot, StateMachine reader) throws IOException;

    /** Deletes old snapshots. The newest snapshot and the snapshots in {@code keep} remain. */
    void retain(List<Snapshot> keep) throws IOException;
}
