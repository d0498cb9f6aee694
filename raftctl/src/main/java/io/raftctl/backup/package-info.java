/**
 * Reads backups and past states, from files or from nodes, and uploads keys that replace a
 * cluster's own. Several verbs share this code.
 *
 * <p>{@link io.raftctl.backup.RunningLog} reads the log of one running node, and
 * {@link io.raftctl.backup.ClusterLog} the committed entries of whichever node has them.
 */
@NullMarked
package io.raftctl.backup;

import org.jspecify.annotations.NullMarked;
