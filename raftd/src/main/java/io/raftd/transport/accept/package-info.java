/**
 * Handles the start of each incoming connection. This package detects the connection's protocol,
 * authenticates the other side, and limits the number of unfinished handshakes.
 */
@NullMarked
package io.raftd.transport.accept;

import org.jspecify.annotations.NullMarked;
