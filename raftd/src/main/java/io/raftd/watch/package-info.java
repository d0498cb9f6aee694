/**
 * Delivers the changes of the store to watchers, which pass them on to clients in any protocol.
 *
 * <p>A watch is a position in the store's history. Nothing is queued for it, so a slow watcher
 * costs no memory and delays nobody.
 *
 * <pre>
 *   history --HistoryScan--> which ranges have changed --> their watches fall behind
 *   a watch that is behind --WatchFeed, when its client has space--> WatchPage --> Watcher
 * </pre>
 *
 * <p>After each turn, one scan looks at the new changes for all watches. Watches that start in the
 * past share a scan too. Watches on the same range share their pages, and the encoded bytes.
 */
@NullMarked
package io.raftd.watch;

import org.jspecify.annotations.NullMarked;
