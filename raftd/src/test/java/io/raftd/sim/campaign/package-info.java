/**
 * Runs the simulator with many seeds, and minimizes any run that fails. These Maven options select
 * the runs:
 *
 * <pre>
 *   -Dsim.seed=N               run only this seed
 *   -Dsim.faults=A,B           with sim.seed: inject only these faults
 *   -Dsim.seconds=S            run random seeds for S seconds (default {@value
 *                              io.raftd.sim.campaign.SimulationTest#SECONDS})
 *   -Psim-gate                 run the gate, which every release must pass
 *   -Psim-soak -Dsim.hours=N   run random seeds for N hours
 * </pre>
 */
@NullMarked
package io.raftd.sim.campaign;

import org.jspecify.annotations.NullMarked;
