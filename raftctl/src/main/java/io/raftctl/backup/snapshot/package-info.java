/** {@code raftctl snapshot}: manages snapshots on nodes, and saves and restores backup files. */
@NullMarked
package io.raftctl.backup.snapshot;

import org.jspecify.annotations.NullMarked;
