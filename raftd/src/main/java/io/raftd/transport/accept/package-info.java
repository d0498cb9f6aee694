/** Handles an accepted connection until the protocol and the caller are known. */
@NullMarked
package io.raftd.transport.accept;

import org.jspecify.annotations.NullMarked;
