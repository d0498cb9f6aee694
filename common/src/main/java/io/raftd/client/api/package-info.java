/**
 * The client for Java programs: keys, transactions, leases, watches, locks and elections. Start at
 * {@link io.raftd.client.api.RaftdClient}.
 *
 * <p>Each client has one I/O thread, which also renews leases and receives the events of watches.
 * Application code never runs on that thread, so a slow callback cannot delay a renewal and make
 * the client lose a lock.
 */
@NullMarked
package io.raftd.client.api;

import org.jspecify.annotations.NullMarked;
