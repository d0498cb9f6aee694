/**
 * What the verbs share for working with a running cluster. {@link io.raftctl.cluster.ClusterProbe}
 * gets the status of all nodes. {@link io.raftctl.cluster.ClusterSummary} describes the cluster's
 * health. {@link io.raftctl.cluster.Store} sends requests for keys and leases.
 */
@NullMarked
package io.raftctl.cluster;

import org.jspecify.annotations.NullMarked;
