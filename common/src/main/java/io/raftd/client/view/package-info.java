/**
 * Derives the state and health of a cluster from one status poll of its nodes.
 * {@link io.raftd.client.view.ClusterView} is a pure function of their answers.
 */
@NullMarked
package io.raftd.client.view;

import org.jspecify.annotations.NullMarked;
