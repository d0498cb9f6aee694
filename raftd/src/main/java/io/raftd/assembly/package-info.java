/**
 * Builds a node from its parts, and runs its start, its periodic checks and its stop. The daemon
 * and the simulator both do so with this code, and supply the files, threads, clocks and network.
 */
@NullMarked
package io.raftd.assembly;

import org.jspecify.annotations.NullMarked;
