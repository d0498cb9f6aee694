/**
 * The client for Java programs: keys, transactions, leases, watches, locks and elections. Start at
 * {@link io.raftd.client.api.RaftdClient}.
 *
 * <p>Each client has one I/O thread, which also renews leases and fills watches. Application code
 * never runs on that thread, so a slow callback cannot cost a lock.
 */
@NullMarked
package io.raftd.client.api;

import org.jspecify.annotations.NullMarked;
