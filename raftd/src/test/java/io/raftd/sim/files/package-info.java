/**
 * The in-memory disk of the simulator and of the storage's crash tests. Start with
 * {@link io.raftd.sim.files.CrashableFiles}.
 */
@NullMarked
package io.raftd.sim.files;

import org.jspecify.annotations.NullMarked;
