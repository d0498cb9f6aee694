/**
 * The commands {@code status}, {@code health} and {@code wait}. Other commands also use three
 * classes of this package. {@link io.raftctl.cluster.ClusterProbe} gets the status of all nodes.
 * {@link io.raftctl.cluster.ClusterSummary} and {@link io.raftctl.cluster.ClusterProblems} describe
 * the cluster's health.
 */
@NullMarked
package io.raftctl.cluster;

import org.jspecify.annotations.NullMarked;
