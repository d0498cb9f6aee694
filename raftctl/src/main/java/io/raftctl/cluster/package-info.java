/**
 * What the verbs share for looking at a running cluster. {@link io.raftctl.cluster.ClusterProbe}
 * polls the nodes. {@code view} derives the cluster's state from their answers, {@code timeline}
 * its past from their journals, and {@code diagnosis} judges both.
 */
@NullMarked
package io.raftctl.cluster;

import org.jspecify.annotations.NullMarked;
