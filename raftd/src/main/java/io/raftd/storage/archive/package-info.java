/**
 * Reads and prunes the snapshots and log segments that compaction has moved to the directory
 * {@code archive}. With them, a client can replay the state as of an earlier moment.
 *
 * <p>Recovery never looks at that directory, and any file in it may be missing. Files arrive there
 * by a rename, on the threads that own them. Everything else happens here, on a thread of its own,
 * which changes no file outside the archive.
 */
@NullMarked
package io.raftd.storage.archive;

import org.jspecify.annotations.NullMarked;
