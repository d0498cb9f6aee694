package io.raftd.storage.snapshot;

import io.raftd.raft.model.Snapshot;
import io.raftd.storage.file.Defect;

import org.jspecify.annotations.Nullable;

/**
 * The result of fully verifying one snapshot file in a data directory.
 *
 * @param bytes the file size
 * @param snapshot the snapshot's metadata, or null if the file is invalid
 * @param defect the problem found, or null if the file is valid
 */
public record StoredSnapshot(
        String file,
        long bytes,
        @Nullable Snapshot snapshot,
        @Nullable Defect defect) {}
