/**
 * The copy-on-write maps of the store: a B+tree of packed pages for the keys, and a tree of objects
 * for leases and sessions. Both can be copied in O(1).
 */
@NullMarked
package io.raftd.kv.tree;

import org.jspecify.annotations.NullMarked;
