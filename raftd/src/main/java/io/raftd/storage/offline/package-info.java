/**
 * What raftctl does to the data directory of a stopped node: reading its state, repairing or
 * rebuilding its log, and restoring a cluster from it.
 */
@NullMarked
package io.raftd.storage.offline;

import org.jspecify.annotations.NullMarked;
