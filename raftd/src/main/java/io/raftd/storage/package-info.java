/**
 * Stores the state that a node needs after a restart, and distinguishes the effects of a crash from
 * damage. This page is the reference for the disk format.
 *
 * <pre>
 *   DataDirectory             implements Storage, StorageRepair and StorageSpace
 *     |-- DirectoryRecovery   cleans up after a crash, and checks the files against each other
 *     |-- DirectoryGuard      finds and rewrites the files that vanish under a running node
 *     |-- IdentityFile        the node and cluster that own the directory
 *     |-- HardStateFile       the term and vote
 *     |-- CommitHint          the last known commit index, for a faster start
 *     |-- SegmentedLog        appends, truncates and reads the log
 *     |     Segment           the in-memory metadata of one log file
 *     |     SegmentWatch      notices that this file is lost, which LogRewrite then replaces
 *     |-- LogRecovery         recovers the log at startup
 *     |     LogScan           verifies the log and classifies defects, also offline
 *     |     LogStart          the rule for where the log may start
 *     |     SegmentScanner    reads the records and FsyncMarks after a SegmentHeader
 *     |-- SnapshotScan        verifies the stored snapshots, also offline
 *     |-- SnapshotDirectory   implements SnapshotStore, concurrently with the log
 *           SnapshotWriter, SnapshotReader   stream one file, which starts with a SnapshotHeader
 *
 *   LogRepair, LogRebuild     repair a stopped node's log, based on a LogDiagnosis
 *   OfflineReplica            reads the state from a stopped node's directory
 *   RestoredCluster           creates a directory that starts from an existing state
 *
 *   FailStopFiles             makes the first I/O failure permanent, except in SnapshotDirectory
 *     Files                   the interface to the disk, implemented by DiskFiles
 * </pre>
 *
 * <h2>The directory</h2>
 *
 * <pre>
 *   lock, .raftd                    locked while a process uses the directory
 *   .last-start                     the settings of the last start, as Java properties
 *   .member-limits                  the state limits that the other members last reported
 *   .rights-revision                how recent the users and roles must be before they count
 *   .log-rewritten                  empty; a repair of lost files may have left a gap or an
 *                                   overlap
 *   .snapshot-digest                the checksums of the newest snapshot; it may be deleted
 *   .ballast                        zeros that hold space for the log; it may be deleted
 *   identity                        the directory's format, node id, disk id, cluster id and parent
 *                                   cluster; whether the replica is removed or rebuilding
 *   hardstate                       the term and vote, in two copies
 *   commit                          the commit hint; it may be deleted at any time
 *   log/00000000000000000001.log    a segment, named after the index of its first record
 *   log/00000000000000070031.log    the newest segment, which receives appends
 *   snapshots/00000000000000070030-4.snap                    the state after entry 70030 of term 4
 *   snapshots/00000000000000081250-5-9f86d081884c7d65.part   a snapshot being received
 *   history/                        the recent changes (package {@code history}); no key depends on
 *                                   them
 *   archive/                        compacted segments and snapshots (package {@code archive}); the
 *                                   node itself does not depend on them
 *   events/                         the event journal (package {@code journal}); the node itself
 *                                   does not depend on it
 *   *.tmp                           a temporary file, which has no effect until it is renamed
 * </pre>
 *
 * A new file is <em>published</em> in four steps: write a temporary file, fsync it, rename it, and
 * fsync its directory. Nothing relies on the file before the last step.
 *
 * <p>The identity decides how the other files are treated:
 *
 * <ul>
 *   <li>While the identity names no cluster, any log or hard state is left over from an interrupted
 *       bootstrap and is deleted.
 *   <li>Once the identity names a cluster, the log and the hard state must exist. A node that
 *       forgot its vote or its log could help elect a leader that lacks committed entries. A
 *       directory with missing or damaged files is therefore never treated as new.
 *   <li>If the identity says "rebuilding", a damaged or missing log may be replaced by an empty log
 *       that starts after the newest intact snapshot. {@link io.raftd.storage.offline.LogRebuild}
 *       sets this flag durably before it deletes anything. The flag is cleared when the replica has
 *       caught up. Until then the replica does not vote, so it cannot help elect a leader that
 *       lacks the lost entries.
 *   <li>If the identity says "removed", the whole directory is unusable. This is deliberate,
 *       because a replica that the cluster has removed must never come back.
 * </ul>
 *
 * <h2>Segments</h2>
 *
 * <pre>
 *   header (4096) | record record | mark record | mark record record | mark | 0 0 0 0 ...
 *                   batch           batch         batch                idle   preallocated
 * </pre>
 *
 * A record is an entry in the same encoding as on the wire ({@link io.raftd.raft.model.Entry}). Its
 * checksum covers its own bytes and the checksum of the previous record. This chain starts from the
 * cluster id and runs through all segments. Each segment header repeats the checksum that the
 * segment continues from. The chain reveals a record that is in the wrong place, in the wrong file
 * or from the wrong cluster. Two nodes with equal logs store identical records.
 *
 * <p>A batch holds all entries that were waiting for the disk. It takes one write and one fsync.
 * The write goes into space that was zeroed and fsynced earlier, so the fsync has no metadata to
 * write. The log writes real zeros instead of calling fallocate. Space from fallocate is marked as
 * unwritten, and each fsync would have to update that metadata. Large batches skip this
 * preallocation, because writing every byte twice would cost more than it saves.
 *
 * <p>Preallocation also keeps a few megabytes available for pending writes when the disk fills up.
 * For large batches, the ballast does that: it is written once, and deleted when a write needs its
 * space. Neither works on copy-on-write and network file systems, which allocate new space for
 * every write. On those file systems, the log counts as full as soon as free space drops to a few
 * megabytes.
 *
 * <p>A segment that reaches its size limit is fsynced before the next segment is created. Every
 * segment except the newest is therefore complete, or <em>sealed</em>.
 *
 * <p>Truncating the log deletes files from the newest backwards, with a directory fsync after each.
 * It then shortens and fsyncs the file that contains the truncation point. Appends resume only
 * after that, so no record is ever overwritten by another.
 *
 * <h2>Torn writes and damage</h2>
 *
 * A crash can leave any subset of the last batch's sectors on disk. This is a <em>torn write</em>.
 * The batch was never reported as durable, so recovery keeps its valid prefix and truncates the
 * rest. Invalid bytes in fsynced data are <em>damage</em>. Truncating there would lose entries that
 * the node has acknowledged and that the cluster may have committed.
 *
 * <p>The bytes of a record cannot distinguish the two cases, so each batch starts with an
 * {@link io.raftd.storage.log.FsyncMark}. A mark proves that all earlier bytes had been fsynced
 * before the mark was written. A node also writes a mark when it is idle or stops. Recovery looks
 * at the first place that holds no valid record or mark:
 *
 * <ul>
 *   <li>If only zeros follow, the segment ends there. The next segment, if any, must continue from
 *       that point.
 *   <li>Otherwise, if the segment is sealed, the invalid bytes are damage.
 *   <li>If a valid mark of the same segment follows, the invalid bytes are a damaged record or a
 *       damaged mark.
 *   <li>Otherwise they are a torn write. Recovery mistakes two kinds of damage for a torn write.
 *       The first kind is flipped bits in the last batch, before a mark has been written after that
 *       batch. The second kind is damage that also destroys all later marks.
 * </ul>
 *
 * <p>A mark contains its segment's random nonce, so a client cannot forge a mark inside a value.
 * The mark's checksum also covers its file offset. Marks are local to the node and are not part of
 * the checksum chain.
 *
 * <p>A node that finds damage refuses to start. It reports the file, the offset, the reason and how
 * to recover. {@link io.raftd.storage.offline.LogRepair} can truncate a torn write without starting
 * the node.
 *
 * <p>Recovery makes the data durable before the node uses it. It rewrites the last mark, the
 * records after that mark and both copies of the hard state, all unchanged. The previous process
 * may have exited on a failed fsync, after which the page cache can show data that is not on the
 * disk.
 *
 * <h2>Older copies</h2>
 *
 * An old copy of a mutable file passes every checksum, but lacks the data that the node has
 * acknowledged since. Only sealed segments and snapshots may be restored from a copy, because they
 * never change.
 *
 * <p>If someone restores an old copy anyway, the file {@code commit} can reveal the mistake. That
 * file names a committed entry that was durable on this node. If neither the log nor the newest
 * snapshot covers the entry, the replica is marked as rebuilding. If the hard state has an earlier
 * term than the entry, the node refuses to start. If all files come from the same old copy, only
 * the other nodes can detect the loss.
 *
 * <h2>Snapshots</h2>
 *
 * A snapshot holds the state after one entry. It also holds the data that the log needs to continue
 * from there: the entry's index, term, checksum and time, and the configuration at that entry.
 *
 * <p>The bytes of a snapshot depend only on the log up to that entry. Two nodes that take a
 * snapshot at the same entry therefore write files with the same SHA-256. One leader can thus
 * finish a transfer that another leader started, even after a restart. The size of the partial file
 * says where to resume, and the digest verifies the result.
 *
 * <p>The state is streamed in checksummed blocks. Its only full copy in memory is the state machine
 * itself. Opening a directory verifies the newest snapshot and loads its state in one pass, before
 * it changes the log. If that snapshot is damaged,
 * {@link io.raftd.storage.archive.SnapshotFallback} looks for an older one from which intact
 * segments lead to the same entry.
 *
 * <p>A node computes a snapshot's SHA-256 when it writes or receives the file, and notes the result
 * in {@code .snapshot-digest}. If the file still has the noted size and trailer, a later load does
 * not hash it. The load checks the CRC of every block, and that their chain ends at the noted
 * value. Without a valid note for that very file, the load hashes it. An inspection always does.
 *
 * <h2>Compaction and log reset</h2>
 *
 * The log does not need to hold entries that a snapshot covers. For a snapshot at index S, the
 * invariant is:
 *
 * <pre>
 *   first index of the log <= S + 1 <= last index of the log + 1
 * </pre>
 *
 * A running node keeps this invariant by publishing the snapshot first. It then deletes the covered
 * segments, oldest first, with a directory fsync after each. It deletes an old snapshot only after
 * publishing a newer snapshot. The oldest segment's header describes the entry just before that
 * segment. Recovery checks this description against the snapshot where possible, and otherwise
 * trusts the header.
 *
 * <p>A snapshot can be durable before the log on disk reaches index S. This happens with a snapshot
 * from another node. It can also happen with a local snapshot, because a node applies entries as
 * soon as a quorum has them. After a crash, the log may therefore end before S, or hold a
 * different, uncommitted entry at S. Such a log is obsolete, because the snapshot covers every
 * committed entry in that log.
 *
 * <p>Recovery <em>resets</em> an obsolete log to an empty log that starts after S. A running node
 * does the same when the Raft core asks for it. Recovery must always be able to distinguish an
 * interrupted reset from damage. The steps are:
 *
 * <ol>
 *   <li>Delete the segments that start after S + 1, newest first, with a directory fsync after
 *       each. The remaining prefix of the old log keeps its entries up to S, so it is still
 *       obsolete.
 *   <li>Publish a segment that starts at S + 1 and has the reset flag in its header. It is now the
 *       newest segment.
 *   <li>Delete the other segments and fsync the directory. Appends resume only after that.
 * </ol>
 *
 * <p>If the newest segment has the reset flag, recovery first makes that segment's name durable and
 * then deletes all other segments as leftovers. At least one segment exists at all times, so a
 * cluster member without a segment has lost its log.
 *
 * <h2>Restored clusters</h2>
 *
 * A new cluster can start from an existing state instead of from index 1. This is how to recover
 * from a permanent loss of quorum, or from a saved snapshot.
 * {@link io.raftd.storage.offline.RestoredCluster} writes the directory of the new cluster's only
 * voter, in this order:
 *
 * <ol>
 *   <li>a snapshot of the state
 *   <li>an empty log after the snapshot, with the reset flag
 *   <li>the hard state, with the term of the state's last entry
 *   <li>the identity, which is renamed into place and names the cluster that the state came from
 * </ol>
 *
 * <p>Until the identity exists, a node cannot use the partly written data. If the directory holds
 * no data yet, it counts as empty. Otherwise a node rejects it, like any directory that has lost
 * its identity. The new cluster has its own id, from which the checksum chain restarts. It
 * therefore accepts no record, snapshot or member of the old cluster.
 *
 * <p>{@link io.raftd.storage.offline.OfflineReplica} reads an old directory up to its last entry,
 * or up to the first damage in its log, and replays the entries into a state machine. The replay
 * follows the rules of recovery. It ignores a torn write, ignores an obsolete log, and takes no
 * state from damaged data. A directory cannot show which of its last entries are committed. All
 * entries are therefore replayed, including every entry that the node acknowledged.
 *
 * <h2>I/O failures</h2>
 *
 * A failed write or fsync is permanent, except on snapshot files. Every later call throws the same
 * {@link io.raftd.node.port.StorageFailure}. The exception is a full disk, unless an fsync reports
 * it. The log then takes back what it has written of the batch, and the write can be repeated.
 *
 * <p>Snapshots use their own thread and their own {@link io.raftd.storage.file.DataFiles}. A
 * failure there aborts only that attempt, and the log keeps working. A partly written snapshot is
 * deleted. A partly received snapshot is kept, unless the disk is full. A file gets a snapshot's
 * name only after its fsync has succeeded. Nothing relies on that name until the directory is
 * fsynced.
 */
@NullMarked
package io.raftd.storage;

import org.jspecify.annotations.NullMarked;
