/**
 * Delivers the changes of the key-value store to watchers, which pass the changes on to clients in
 * any protocol.
 *
 * <p>A watch is either current or lagging. A current watch collects changes while they are applied,
 * and delivers them at the end of each turn of the node's event loop. A lagging watch reads pages
 * from the store's history until it is current again. A watch lags if it starts in the past, if its
 * watcher has no room for more changes, or if the node has installed a snapshot. Nothing is queued
 * for a slow watcher, so a slow watcher uses no extra memory and delays no other watch.
 */
@NullMarked
package io.raftd.watch;

import org.jspecify.annotations.NullMarked;
