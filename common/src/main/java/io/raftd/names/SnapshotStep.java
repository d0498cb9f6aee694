package io.raftd.names;

/** A pass of a node over a whole snapshot file. */
public enum SnapshotStep implements Named {
    WRITING,
    VERIFYING,
    LOADING
}
