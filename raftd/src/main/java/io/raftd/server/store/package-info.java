/** Handles the native requests for keys, transactions, leases, the history and restores. */
@NullMarked
package io.raftd.server.store;

import org.jspecify.annotations.NullMarked;
