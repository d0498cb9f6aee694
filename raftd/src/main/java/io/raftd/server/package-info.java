/**
 * Serves the requests of clients and operators. Each REQUEST frame becomes an input to the node.
 * The node's answer is sent as a RESPONSE frame with the same id. Responses may be sent in a
 * different order than the requests. Every request except a watch gets exactly one response, unless
 * its connection closes.
 *
 * <p>Three limits bound the memory in use:
 *
 * <ul>
 *   <li>The server stops reading from a client that has too many pending requests or does not read
 *       its responses.
 *   <li>Reads fail with BUSY while the unsent responses of all connections are too large.
 *   <li>Pending requests are charged to their clients, and refused if those have too many.
 * </ul>
 */
@NullMarked
package io.raftd.server;

import org.jspecify.annotations.NullMarked;
