/** The parts of serving transactions, leases and watches that do not depend on a connection. */
@NullMarked
package io.raftd.server.coordination;

import org.jspecify.annotations.NullMarked;
