/**
 * Helps the server to handle client requests for transactions, leases and watches. This package
 * contains the code that is independent of any one client connection.
 */
@NullMarked
package io.raftd.server.coordination;

import org.jspecify.annotations.NullMarked;
