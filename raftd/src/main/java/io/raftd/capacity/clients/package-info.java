/**
 * Divides a node's connections, and its memory for requests and watches, among the clients, and
 * counts what each client does. Everything here runs on the event loop.
 *
 * <p>Each limited resource is a <i>pool</i>. Every connection has an <i>account</i> in a pool,
 * through which it takes and releases its part. There are no fixed quotas. Instead, the more a
 * connection or a user holds, the more it must leave free.
 *
 * <p>For example, take a pool of 64 MiB. The last 4 MiB are reserved for other nodes and for
 * admins. A connection that is alone can take about 45 of the other 60 MiB, because it may hold at
 * most three times what stays free. A second connection can then still take about 11 of the
 * remaining 15 MiB.
 *
 * <p>A <i>meter</i> only counts a client's requests and bytes for the operator, and limits nothing.
 */
@NullMarked
package io.raftd.capacity.clients;

import org.jspecify.annotations.NullMarked;
