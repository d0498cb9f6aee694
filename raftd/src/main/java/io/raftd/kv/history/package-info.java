/**
 * Keeps the recent changes to the keys, so that a client can watch keys from a past revision, or
 * read them as they were then.
 *
 * <p>A <i>change</i> is one put or deletion of one key, with the key's <i>cell</i> (its value and
 * metadata) before and after. A transaction makes all of its changes in one <i>revision</i>. A cell
 * counts its revisions from the store's <i>base</i>, which is the revision before the last restore,
 * or 0. The <i>history</i> is the sequence of changes. Each node encodes it as one long run of
 * bytes in files, and the <i>position</i> of a change is its offset in that run. Positions differ
 * from node to node. Consecutive changes are grouped into <i>chunks</i>, which are written, read
 * and dropped together.
 *
 * <p>Each key stores the position of its last change, and each change stores the position of the
 * key's previous one, so the changes of a key form a <i>chain</i>. A deleted key leaves a
 * <i>tombstone</i>, which holds the position of its last change, because the key itself is gone.
 *
 * <p>A change does not repeat its old value if the key's previous change is near. It has a
 * <i>back-reference</i> to that change instead. Losing a chunk therefore also loses the changes
 * that refer to it. The <i>allowance</i> is the disk space for the changes that readers may ask
 * for. The <i>capacity</i> is the space for those changes and the older ones that they refer to. In
 * the heap, a <i>buffer</i> of fixed size holds the newest changes. The <i>spare heap</i> is the
 * part of the store's memory that its current data leaves unused.
 *
 * <p>For example, suppose that only one key is written:
 *
 * <pre>
 *   position  revision  change           old value             previous change
 *   1000      10        put k = "red"    none                  none
 *   1050      11        put k = "blue"   "red", by reference   1000
 *   1100      12        delete k         "blue", by reference  1050
 * </pre>
 *
 * <p>To read the key at revision 10, a reader follows the chain from the tombstone to position
 * 1100, and on to position 1050. That is the first change after revision 10, so its old value is
 * the answer. The change has only a back-reference, so the reader fetches "red" from position 1000.
 * If the cluster now drops the revisions before 11, the change at position 1000 stays in the files,
 * but only for that back-reference.
 *
 * <p>The leader <i>trims</i> the history: it names the oldest revision to keep in a command. The
 * replicas agree only on that revision. A snapshot leaves the changes in the files, and records
 * with a <i>mark</i> where they end. A node that loses the files, or lacks disk space, merely has a
 * shorter history than the others. For the data of older releases, see
 * {@link io.raftd.kv.history.Ledger}.
 *
 * <p>The event loop never touches a file. A reader that needs data from a file ends its slice with
 * {@link io.raftd.capacity.work.WorkBudget#await}, and tries again when another thread has read the
 * data.
 *
 * <pre>
 *   History                records the changes
 *     +- HistoryRetention  which revisions the cluster keeps, and which this node has
 *     |    +- Ledger          sizes and hashes, until the first trim
 *     +- Tombstones        the deleted keys
 *     +- ChangeLog         the changes, in Chunks; the newest ones are in the heap
 *          +- ChunkWriter       writes them to the files
 *          +- ChunkCache        reads them back
 *
 *   ChangeCursor   walks the changes in order
 *   OldValues      finds what keys were at a revision, with a ChainSearch
 *   HistoryLoader  rebuilds all this for a snapshot
 * </pre>
 */
@NullMarked
package io.raftd.kv.history;

import org.jspecify.annotations.NullMarked;
