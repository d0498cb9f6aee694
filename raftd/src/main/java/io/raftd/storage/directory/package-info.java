/**
 * The file names, locking and permissions of a node's data directory.
 *
 * <pre>
 *   DirectoryLayout   recognizes the node's own files
 *   DirectoryLock     keeps other processes out
 *   OwnerOnly         keeps other users out
 * </pre>
 */
@NullMarked
package io.raftd.storage.directory;

import org.jspecify.annotations.NullMarked;
