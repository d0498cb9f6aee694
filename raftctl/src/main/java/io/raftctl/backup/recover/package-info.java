/**
 * {@code raftctl recover}: creates a new cluster from the surviving nodes after a permanent loss of
 * quorum. The operator surveys each data directory, makes a plan from the surveys, and applies the
 * plan on each host.
 */
@NullMarked
package io.raftctl.backup.recover;

import org.jspecify.annotations.NullMarked;
