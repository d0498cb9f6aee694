/**
 * The keys with their revisions, leases and history, and the views through which readers see them.
 */
@NullMarked
package io.raftd.kv.mvcc;

import org.jspecify.annotations.NullMarked;
