/**
 * The one rule for whether a cluster can commit, and what voters or zones it can lose. The leader
 * applies it to what its peers tell it, and raftctl to the nodes' reports. Consensus does not
 * depend on it. Both also share the rule for whether a node is large enough to join.
 */
@NullMarked
package io.raftd.quorum;

import org.jspecify.annotations.NullMarked;
