/**
 * Derives the state of a cluster from one status poll of its nodes. The package {@code diagnosis}
 * judges its health. {@link io.raftctl.cluster.view.ClusterView} is a pure function of their
 * answers.
 */
@NullMarked
package io.raftctl.cluster.view;

import org.jspecify.annotations.NullMarked;
