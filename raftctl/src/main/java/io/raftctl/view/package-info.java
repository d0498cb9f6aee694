/**
 * Derives the state of a cluster from one status poll of its nodes. The package {@code diagnosis}
 * judges its health. {@link io.raftctl.view.ClusterView} is a pure function of their answers.
 */
@NullMarked
package io.raftctl.view;

import org.jspecify.annotations.NullMarked;
