/**
 * Runs the simulator with many seeds, and reduces any failing run to a smaller failing run. With
 * {@code -Dseed=N}, {@code -Dsim.faults=A,B} injects only these faults, and
 * {@code -Dsim.crashes=A,B} adds a crash at each of these points.
 */
@NullMarked
package io.raftd.sim.campaign;

import org.jspecify.annotations.NullMarked;
