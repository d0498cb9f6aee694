/**
 * Runs the simulator with many seeds, and reduces any failing run to a smaller failing run. These
 * Maven options select the runs:
 *
 * <pre>
 *   -Dsim.seed=N               run only this seed
 *   -Dsim.faults=A,B           with sim.seed: inject only these faults
 *   -Dsim.seconds=S            run random seeds for S seconds (default {@value
 *                              io.raftd.sim.campaign.SimulationTest#SECONDS})
 *   -Dsuite=gate               do the runs that every release must pass
 *   -Dsuite=soak -Dsim.hours=N run random seeds for N hours
 * </pre>
 */
@NullMarked
package io.raftd.sim.campaign;

import org.jspecify.annotations.NullMarked;
