/**
 * The replicated key-value store: its commands, its state, and the client sessions that keep a
 * retried write from taking effect twice.
 *
 * <pre>
 *   KeyValueStore
 *     +- Sessions               each write at most once
 *     +- CommandDispatcher          KeyCommands, TransactionRun, LeaseCommands, Restores
 *     +- KeySpace               revisions
 *          +- KeyTable          the keys, in a KeyTree of packed pages
 *          +- History           the recent changes, in files
 *          +- LeaseTable
 *
 *   reads      Queries (small, at once), or StoreReader (views, over many turns)
 *   snapshots  StateCodec writes them; StateReader and StateLoader read them
 * </pre>
 *
 * Every part but the history, which only grows, can be copied in O(1), because it is copy-on-write
 * (see Generations). Sessions and leases are objects in OrderedMaps. A command is a Task, which
 * pauses when the budget of a turn is used up; readers never see half of a revision. The store
 * calls nobody: reads and watches ({@code io.raftd.read}, {@code io.raftd.watch}) take views of the
 * keys and of the history.
 *
 * <h2>Determinism</h2>
 *
 * The state depends only on the applied entries. The store's only clock is the cluster time in
 * those entries. The store uses no random numbers, hash iteration order, platform-dependent
 * arithmetic or node settings. Every limit that affects a result is a constant of the format, such
 * as the session lifetime and the maximum key length.
 *
 * <p>A malformed command stops the node. Skipping the command is unsafe, because another replica
 * might execute it. A malformed command in the log would stop every replica, so a server proposes
 * only bytes encoded by {@link io.raftd.kv.command.CommandCodec}. The constructors of
 * {@link io.raftd.kv.command.Command} and {@link io.raftd.kv.command.SessionStamp} reject values
 * out of bounds.
 *
 * <p>The digest is the sum, modulo 2^64, of the hashes of the items, the sessions and the store's
 * counters. A sum does not depend on order, so equal states have equal digests. A write updates the
 * digest by subtracting the old hash and adding the new one.
 *
 * <h2>Sessions</h2>
 *
 * A client that gets no response retries its write, so the log may contain the write twice. Each
 * write therefore carries a random session id and a sequence number (Raft dissertation 6.3). The
 * store executes the first copy, caches the result, and returns that result for later copies.
 *
 * <p>Each write also carries the lowest sequence number whose result the client has not yet
 * received. The store drops the results below that number, and answers STALE to any write with a
 * lower number. A session may have up to {@link io.raftd.kv.command.SessionStamp#WINDOW} writes in
 * flight, which may be applied in any order. A write outside this window is rejected before it is
 * proposed. It therefore never takes effect, whatever the state of the store.
 *
 * <p>The first write opens the session, so a single write costs only one entry. After a session has
 * expired, a delayed copy of one of its writes must not open the session again. Let T be the
 * cluster time of the entry being applied, and L the session lifetime. Let C be the cluster time
 * that the client knew when it created the session. Every write of the session carries C.
 *
 * <ul>
 *   <li>Each entry that uses a session sets the session's expiry to max(T, C) + L.
 *   <li>An unknown session is opened only if |T - C| &lt; L. Otherwise the result is
 *       SESSION_EXPIRED.
 * </ul>
 *
 * <p>A session is thus remembered at least until C + L, and cannot be opened from then on. No write
 * is executed twice. The expiry uses max(T, C) rather than T, because C can be ahead of T. A leader
 * may report its time to a client and lose leadership before any entry carries that time.
 *
 * <p>The consensus core guarantees that T never decreases, and the store checks this. T also stands
 * still while there is no leader, so an outage does not expire sessions.
 *
 * <p>Each entry removes a limited number of expired sessions, oldest first. The limit keeps an
 * entry quick to apply even if many sessions expired during a long idle period. An expired session
 * is rejected whether or not it has been removed yet.
 *
 * <p>SESSION_EXPIRED means only that this copy of the write was not executed. If the client sent an
 * earlier copy, the outcome is unknown. Otherwise the client can safely resend the write in a new
 * session.
 *
 * <h2>Restores</h2>
 *
 * A restore replaces the store's items with the items of a snapshot. Only the keys that have a
 * lease are kept. All steps of a restore go through the log. The client picks a random id and
 * announces the count, size and digest of the items. It then sends the items in key order, in
 * {@link io.raftd.kv.command.RestoreStep.Batch}es, and commits. The commit checks the announced
 * totals. Until then the items are staged in a separate map that queries do not see. That map is
 * part of the state, the digest and snapshots.
 *
 * <p>Restore steps are ordinary session writes, and they are also idempotent. The store remembers
 * the staged restore's id, its next batch number, and the id of the last committed restore. A new
 * restore cancels any restore in progress. The cancelled restore's next batch is rejected. A
 * restore expires after it has been idle for {@link io.raftd.kv.apply.StagedRestore#LIFETIME_MS} of
 * cluster time.
 *
 * <p>A restore counts as one write that creates every restored key. If the store's revision was R,
 * it becomes R + 1. Every restored key gets createRevision and modRevision R + 1, and version 1. A
 * compare-and-set that expects a revision from before the restore therefore fails. Sessions, cached
 * results, cluster time and the log are kept.
 *
 * <p>Batches are bounded, and the commit only copies the keys that have a lease and swaps two
 * tables. To make that possible, items store their revisions relative to the last restore. A staged
 * item has revision 1 whatever R turns out to be, so it can be hashed on arrival. Queries add R to
 * the stored revisions.
 *
 * <p>{@link io.raftd.kv.command.RestoreStep#MAX_BYTES} limits the staged data. Every replica holds
 * both the old and the new items in memory until the last snapshot of the old items has been
 * written.
 *
 * <h2>Transactions, leases and the history</h2>
 *
 * All changes of one command share a revision. The exception is a command that expires leases: it
 * deletes the keys of each lease in a separate revision. {@link io.raftd.kv.history.History}
 * records every change, for watches and for reads at an old revision. The history's oldest revision
 * is part of the replicated state. The leader moves it to fit the time that the history should
 * cover ({@link io.raftd.kv.history.HistoryPolicy}). A node may have more or less, but no effect of
 * a command depends on that.
 *
 * <p>The oldest stored data has none of these features. The log entry that starts them also
 * increments the store's revision.
 *
 * <p>A lease is a timer that deletes its keys when it expires. Leases are renewed and expired by
 * commands in the log. The leader proposes the expiry commands that
 * {@link io.raftd.kv.KeyValueStore#expiries} returns. {@link io.raftd.kv.mvcc.LeaseTable} explains
 * the clock on which leases expire. A restore keeps the keys that have a lease, and empties the
 * history.
 *
 * <h2>Snapshots</h2>
 *
 * A store loaded from a snapshot must behave exactly like the original and have the same digest.
 * The snapshot therefore holds the items, the leases, the bounds of the history, the revision, the
 * cluster time, the last restore and the restore in progress. It also holds all sessions with their
 * cached results, including expired sessions that are not yet removed. It holds no tree structure,
 * so equal states produce equal bytes (see {@link io.raftd.kv.StateCodec}).
 *
 * <p>A snapshot is written from a pinned copy of the store. Another thread may use the copy for any
 * length of time. Shared data never changes. Pages, tree nodes and sessions are copied on their
 * first write after that. The threads need no synchronization beyond handing over the copy. Writing
 * the snapshot copies no state.
 *
 * <p>The reader validates every field, checks lengths before it allocates, and verifies the digest
 * at the end. It streams its input, so a snapshot can be checked in little memory without building
 * a store.
 */
@NullMarked
package io.raftd.kv;

import org.jspecify.annotations.NullMarked;
