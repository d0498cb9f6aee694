/**
 * Connects the Raft core to the disk, the network and the state machine, and defines the interfaces
 * (ports) to them.
 *
 * <p>A node has no thread and no clock. Its caller queues inputs with {@code offer} and processes
 * them with {@code turn}. The daemon does this on its event loop, and the simulator does it in
 * virtual time.
 */
@NullMarked
package io.raftd.node;

import org.jspecify.annotations.NullMarked;
