/**
 * Gives raftctl access to the daemon's storage formats: data directories of stopped nodes, snapshot
 * files, event journals, and the log records that running nodes send.
 *
 * <p>Every reader of entries uses {@link io.raftctl.offline.NodeLog}. Its source for a stopped node
 * is {@link io.raftctl.offline.DirectoryLog}, and those for running nodes are in the package
 * {@code backup}.
 *
 * <p>Most classes only read. {@link io.raftctl.offline.LogMaintenance} repairs or drops a log,
 * {@link io.raftctl.offline.NewCluster} creates a data directory from a snapshot file, and
 * {@link io.raftctl.offline.Directories} moves whole directories.
 */
@NullMarked
package io.raftctl.offline;

import org.jspecify.annotations.NullMarked;
