/**
 * Reads the snapshots and logs of running nodes. {@link io.raftctl.storage.remote.RunningLog} reads
 * the log of one node, and {@link io.raftctl.storage.remote.ClusterLog} the committed entries of
 * whichever node has them.
 */
@NullMarked
package io.raftctl.storage.remote;

import org.jspecify.annotations.NullMarked;
