/** The daemon's entry point, which gives a node its threads, sockets and TLS. */
@NullMarked
package io.raftd;

import org.jspecify.annotations.NullMarked;
