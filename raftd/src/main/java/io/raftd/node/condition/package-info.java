/**
 * Computes a node's health indicators from the state of the Raft core: whether the node has caught
 * up with the leader, and how many more voters can fail without loss of the quorum.
 */
@NullMarked
package io.raftd.node.condition;

import org.jspecify.annotations.NullMarked;
