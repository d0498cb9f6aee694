/**
 * The verbs that take and restore backups, move data from and to etcd, and recover a lost quorum.
 */
@NullMarked
package io.raftctl.backup;

import org.jspecify.annotations.NullMarked;
