/**
 * Shares the event loop among clients. Work that grows with the data, such as a large read or the
 * events of many watches, is cut into slices. A turn of the loop runs a bounded number of slices,
 * and then sockets, timers and Raft come first again.
 *
 * <p>The log is shared too: a window limits the writes in flight, and a fair queue orders the rest.
 *
 * <p>Work is counted in bytes and keys, not in time, so this package also runs in the simulator.
 */
@NullMarked
package io.raftd.capacity.work;

import org.jspecify.annotations.NullMarked;
