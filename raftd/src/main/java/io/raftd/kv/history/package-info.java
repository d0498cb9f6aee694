/**
 * The recent changes to the keys, for watches and for reads at an old revision.
 *
 * <pre>
 *   History            which revisions the cluster keeps, and which this node has
 *     +- Ledger        sizes and hashes, which are replicated below feature level 4
 *     +- Tombstones    the deleted keys
 *     +- ChangeLog     the changes, in Chunks; the newest ones are in the heap
 *          +- ChunkWriter       writes them to the files
 *          +- ChunkCache        reads them back
 *
 *   ChangeCursor   walks the changes in order
 *   OldValues      finds what keys were at a revision, with a ChainSearch
 *   HistoryLoader  rebuilds all this for a snapshot
 * </pre>
 *
 * From feature level 5 on, a change <i>borrows</i> its old value from the key's previous change if
 * that is near ({@link io.raftd.kv.history.ChangeFormat}). So some chunks stay only as lenders, and
 * losing a chunk also costs the changes that borrow from it.
 *
 * <p>The <i>allowance</i> is the disk space for the changes that readers may ask for. The
 * <i>capacity</i> also covers their lenders.
 *
 * <p>No replicated state depends on the files. A node that loses them, or lacks the room, only has
 * a shorter history than the others. The event loop never touches a file: a reader that needs one
 * ends its slice with {@link io.raftd.capacity.work.Quota#await}, and tries again when the data is
 * there.
 */
@NullMarked
package io.raftd.kv.history;

import org.jspecify.annotations.NullMarked;
