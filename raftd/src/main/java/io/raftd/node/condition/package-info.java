/** Derives from the Raft core whether a node has caught up, and how many voters may fail. */
@NullMarked
package io.raftd.node.condition;

import org.jspecify.annotations.NullMarked;
