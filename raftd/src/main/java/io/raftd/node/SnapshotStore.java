package io.raftd.node;

import io.raftd.raft.Snapshot;
import io.raftd.raft.SnapshotPoint;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the snapshots of one node.
 *
 * <p>All methods run on a background thread, one call at a time and concurrently with log writes.
 * They may block for a long time. An IOException only fails the current call. It does not affect
 * existing snapshots or the log.
 */
public interface SnapshotStore {
    /**
     * Durably writes a snapshot of the state. Older snapshots stay until {@link #retain} is called.
     */
    Snapshot write(SnapshotPoint point, StateMachine.View state) throws IOException;

    /**
     * Reads {@code maxBytes} of a stored snapshot from {@code offset}, or fewer at its end.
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
     * Returns how many bytes of an incoming snapshot are already stored. A transfer resumes from
     * there after a broken connection or a restart.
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
     * @param reader any state machine of the type that wrote the snapshot
     */
    @Nullable
    StateMachine install(Snapshot snapshot, StateMachine reader) throws IOException;

    /** Deletes all snapshots except the newest one and those listed. */
    void retain(List<Snapshot> keep) throws IOException;
}
