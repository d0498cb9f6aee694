/**
 * Runs the storage's work beside the event loop: the disk thread, the pacing of snapshots, and the
 * detection of a slow disk.
 */
@NullMarked
package io.raftd.disk;

import org.jspecify.annotations.NullMarked;
