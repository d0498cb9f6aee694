/**
 * {@code raftctl drill}: scripted exercises that disrupt a temporary local cluster and check how it
 * responds.
 *
 * <p>{@link io.raftctl.lab.drill.Drill} lists the drills. Each drill has a
 * {@link io.raftctl.lab.drill.DrillScenario} made of steps. A step performs an action, states a
 * claim, and collects evidence from the replies of nodes. The first false claim stops the drill.
 *
 * <p>Scenarios act on a {@link io.raftctl.lab.drill.DrillCluster}, which is backed by real raftd
 * processes or, in tests, by an in-memory model. Scenarios wait for conditions with a timeout and
 * never sleep for a fixed time.
 */
@NullMarked
package io.raftctl.lab.drill;

import org.jspecify.annotations.NullMarked;
