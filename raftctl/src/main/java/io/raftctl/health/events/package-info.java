/**
 * The commands {@code raftctl events} and {@code raftctl elections}, and the code that reads the
 * nodes' event journals over the network or from disk.
 */
@NullMarked
package io.raftctl.health.events;

import org.jspecify.annotations.NullMarked;
