/**
 * The event journal, in which a node stores its decisions and the reasons for them. Operators read
 * the journal to find out what happened. The node does not depend on the journal. The journal is
 * never fsynced. After a journal error, the node reports the error and keeps running.
 *
 * <pre>
 *   DIR/events/00000000000000000001.events     at most eight files of 1 MiB, each named after the
 *   DIR/events/00000000000000004711.events     sequence number of its first record
 * </pre>
 *
 * A file is a header followed by records (see {@link io.raftd.storage.journal.JournalFormat}). Each
 * record has a sequence number, a checksum and a magic number. The magic number lets a reader find
 * the next valid record after damage. Records are appended to the newest file. When that file is
 * full, the writer starts a new file, and deletes the oldest if there are already eight.
 *
 * <ul>
 *   <li>Sequence numbers keep increasing, even across restarts. The writer skips any number that an
 *       unreadable record might have used. Numbers can be reused only after a power loss, which may
 *       lose the end of a file or a whole file.
 *   <li>Killing the process loses no written record.
 *   <li>A crash may leave a partial record at the end, which is removed on restart. Damage in the
 *       middle of a file stays and is skipped.
 *   <li>If a write fails, for example on a full disk, the partial record is truncated before the
 *       next write.
 * </ul>
 *
 * <p>This package does not interpret the payload of a record. One process may read while another
 * writes. The reader sees only complete records, and skips a file that is deleted meanwhile.
 */
@NullMarked
package io.raftd.storage.journal;

import org.jspecify.annotations.NullMarked;
