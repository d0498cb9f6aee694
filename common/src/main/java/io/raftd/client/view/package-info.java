/**
 * Derives the state of a cluster from one status poll of its nodes. raftctl judges its health.
 * {@link io.raftd.client.view.ClusterView} is a pure function of their answers.
 */
@NullMarked
package io.raftd.client.view;

import org.jspecify.annotations.NullMarked;
