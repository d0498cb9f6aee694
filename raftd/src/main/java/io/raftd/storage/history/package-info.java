/**
 * Stores the history of changes to the keys in files. This package treats the history as one long
 * run of bytes, which grows at its end and is deleted from its start. {@code io.raftd.kv.history}
 * defines what the bytes mean.
 *
 * <p>A <i>position</i> is an offset in that run. The run is cut into files of 8 MiB, each named
 * after its first position. Writes are not fsynced one by one. Instead, a snapshot fsyncs the files
 * and creates a <i>mark</i>: a file whose name says at which position the history ended at that
 * snapshot. A mark may also contain an <i>index</i>, a summary that spares a starting node a scan
 * of the history.
 *
 * <p>For example, a node takes a snapshot at log index 70030, when its history ends at position
 * 20971877. It fsyncs the file {@code 00000000000016777216.history} and the earlier ones, and
 * creates {@code 70030-20971877.mark}. It then writes another 10 MiB and crashes. At its next
 * start, it loads the snapshot and <i>rewinds</i> the history to position 20971877. Applying the
 * log entries after index 70030 writes the later changes again.
 *
 * <p>A leader sends the <i>tail</i> of its history, at most the last 96 MiB, along with a snapshot.
 * The follower stores the tail at positions far beyond its own history, which stays readable until
 * the snapshot is installed.
 *
 * <p>An <i>excerpt</i> is a file with selected pieces of the oldest history. Only release 1.2.0
 * wrote excerpts, but later releases still read them.
 */
@NullMarked
package io.raftd.storage.history;

import org.jspecify.annotations.NullMarked;
