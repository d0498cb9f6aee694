/**
 * Divides what a node has for its clients: connections, and the memory for requests and watches.
 * Everything here runs on the event loop.
 */
@NullMarked
package io.raftd.capacity.clients;

import org.jspecify.annotations.NullMarked;
