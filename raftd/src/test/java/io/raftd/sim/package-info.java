/**
 * A deterministic simulator that runs a whole cluster in one thread and in virtual time.
 *
 * <p>It runs the production Raft core, node, storage and state machine on simulated networks,
 * clocks and disks. All randomness comes from one seed. Every action is an event in the
 * {@link io.raftd.sim.EventQueue}, and the {@link io.raftd.sim.Invariants} are checked as the
 * events run. A violation prints the last events and the command that replays the run.
 */
@NullMarked
package io.raftd.sim;

import org.jspecify.annotations.NullMarked;
