/**
 * Shares the time of the event loop among clients.
 *
 * <p>Work that grows with the data, such as a large read or the events of many watches, is a
 * <i>job</i>. Each client queues its jobs in its own <i>lane</i>. The scheduler runs one lane at a
 * time for a <i>slice</i>, and gives it a <i>budget</i>: the amount of work that it may do in that
 * slice. One <i>turn</i> (iteration) of the event loop runs a bounded number of slices, and then
 * sockets, timers and Raft come first again. A job that must wait, say for the disk, ends its slice
 * and continues when a <i>wakeup</i> fires.
 *
 * <p>For example, a client reads 100 MiB of keys. Its job does about 64 KiB of work per slice, and
 * gets about eight slices per turn. Another client now asks for one key. That client's lane was
 * idle, so it runs first in the next turn, about a millisecond later.
 *
 * <p>Clients also compete for the Raft log. An {@link io.raftd.capacity.work.AdmissionWindow}
 * limits the total size of the writes that are in progress, and a
 * {@link io.raftd.capacity.work.FairQueue} decides which waiting write is next.
 *
 * <p>Work is counted in bytes and keys, not in time, so this package also runs in the tests'
 * simulator, which has no real clock.
 */
@NullMarked
package io.raftd.capacity.work;

import org.jspecify.annotations.NullMarked;
