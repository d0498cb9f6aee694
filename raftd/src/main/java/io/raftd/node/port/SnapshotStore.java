package io.raftd.node.port;

import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the snapshots of one node.
 *
 * <p>The methods run on a background thread, one call at a time, and may block for a long time.
 * Another thread may write to the log meanwhile. An IOException means only that the current call
 * failed. Existing snapshots and the log are unaffected.
 */
public interface SnapshotStore {
    /**
     * Durably writes a snapshot of the state. Older snapshots stay until {@link #retain} is called,
     * but if the newest has failed {@link #verify} or {@link #read}, it is set aside.
     */
    Snapshot write(SnapshotPoint point, StateMachine.View state) throws IOException;

    /**
     * Reads {@code length} bytes of the snapshot that {@link #write} is writing. Returns no bytes
     * if they are not all there, or if the write has not begun or has ended. Any thread may call
     * this, and does not wait for the write.
     */
    byte[] readUnfinished(SnapshotPoint point, long offset, int length) throws IOException;

    /** Finds the size and the digest that {@link #write} would give, without using the disk. */
    Unstored measure(SnapshotPoint point, StateMachine.View state) throws IOException;

    /** A snapshot whose bytes are made from a view as they are read. */
    interface Unstored {
        Snapshot snapshot();

        /** See {@link SnapshotStore#read}. Only reading in order is fast. */
        byte[] read(long offset, int maxBytes) throws IOException;

        /** Returns when the view is no longer in use. */
        void close();
    }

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
     * @throws IOException if the snapshot is damaged, was deleted or cannot be read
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
     * Like {@link #stage}, for an operator's file. A leader can have any whole file installed, also
     * after a crash, so the last chunk is stored only if the state is
     * {@linkplain StateMachine#whyUnfitForReplica fit for a replica}. Otherwise the file is
     * deleted.
     */
    long stageUpload(Snapshot snapshot, long offset, byte[] bytes, StateMachine reader)
            throws IOException;

    /** Deletes the staged bytes of another cluster's file. Returns whether there were any. */
    boolean discardForeign(UUID cluster) throws IOException;

    /**
     * Verifies the stored bytes of an incoming snapshot ahead of {@link #install}, which gives the
     * verdict. Each call goes on where the last one ended.
     *
     * @param reader any state machine of the class that wrote the snapshot
     * @param keep whether the heap is free to keep the state for {@link #load}
     */
    void check(Snapshot snapshot, StateMachine reader, boolean keep) throws IOException;

    /**
     * Verifies a completely received snapshot of a cluster that this node has yet to join, and
     * makes the bytes durable. If verification fails, discards them and returns false.
     *
     * @throws StateTooLarge if {@link #load} would. The bytes are then discarded too.
     */
    boolean keepStaged(Snapshot snapshot, UUID cluster, StateMachine reader) throws IOException;

    /** Frees what {@link #check} holds. The stored bytes stay. */
    void endCheck();

    /** Returns about how many bytes {@link #readHistory} has for a snapshot. */
    long historyBytes(Snapshot snapshot) throws IOException;

    /**
     * Reads the tail of the history that belongs to a snapshot, newest first: up to
     * {@code maxBytes} that end {@code back} bytes before its end. The result is empty where the
     * tail starts.
     */
    byte[] readHistory(Snapshot snapshot, long back, int maxBytes) throws IOException;

    /**
     * Stores what {@link #readHistory} has returned on another node. The parts arrive in order, and
     * {@code back} 0 starts again. Returns false if the part is beyond the tail, or the disk does
     * not take it.
     */
    boolean stageHistory(Snapshot snapshot, long back, byte[] bytes) throws IOException;

    /**
     * Verifies a completely received snapshot, and stores it durably under its final name, with the
     * history that has arrived. If verification fails, discards the bytes and returns false. The
     * transfer then restarts.
     *
     * @param reader any state machine of the class that wrote the snapshot
     * @param wasRight whether the state that the snapshot replaces is known to equal the leader's.
     *     Only then does the archive keep the node's older snapshots.
     * @throws StateTooLarge if {@link #load} would
     */
    boolean install(Snapshot snapshot, StateMachine reader, boolean wasRight) throws IOException;

    /**
     * Returns the state of a stored snapshot.
     *
     * @throws StorageFailure if the snapshot cannot be read
     */
    StateMachine load(Snapshot snapshot, StateMachine reader);

    /** Deletes old snapshots. The newest snapshot and the snapshots in {@code keep} remain. */
    void retain(List<Snapshot> keep) throws IOException;

    /** Returns the progress of the running call, or null. Any thread may ask, and never waits. */
    @Nullable
    SnapshotWork work();
}
