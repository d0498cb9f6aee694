/**
 * Gives raftctl access to the daemon's files: data directories of stopped nodes, snapshots and
 * event journals.
 *
 * <p>Most classes only read. {@link io.raftctl.storage.files.LogMaintenance} repairs or drops a
 * log, {@link io.raftctl.storage.files.NewCluster} creates a data directory from a snapshot file,
 * and {@link io.raftctl.storage.files.Directories} moves whole directories.
 */
@NullMarked
package io.raftctl.storage.files;

import org.jspecify.annotations.NullMarked;
