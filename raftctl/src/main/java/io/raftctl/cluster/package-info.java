/**
 * The commands {@code status}, {@code health} and {@code wait}. Other commands also use
 * {@link io.raftctl.cluster.ClusterProbe} to get the status of all nodes, and
 * {@link io.raftctl.cluster.ClusterSummary} and {@link io.raftctl.cluster.ClusterProblems} to
 * describe it.
 */
@NullMarked
package io.raftctl.cluster;

import org.jspecify.annotations.NullMarked;
