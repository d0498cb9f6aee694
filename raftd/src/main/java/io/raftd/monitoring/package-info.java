/**
 * Reports a node's state to supervisors and monitoring systems. All work runs on this package's own
 * threads, which get the state from the event loop through {@link io.raftd.monitoring.NodeSampler}.
 */
@NullMarked
package io.raftd.monitoring;

import org.jspecify.annotations.NullMarked;
