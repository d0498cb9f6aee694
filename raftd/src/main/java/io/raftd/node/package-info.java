/**
 * Connects the Raft core to the disk, the network and the state machine. This package also defines
 * an interface for each of the three. These interfaces are called ports.
 *
 * <p>A node has no thread and no clock. Its caller queues inputs with {@code offer} and processes
 * them with {@code turn}. The daemon makes these calls on its event loop, and the simulator makes
 * them in virtual time.
 */
@NullMarked
package io.raftd.node;

import org.jspecify.annotations.NullMarked;
