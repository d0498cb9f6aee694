/**
 * Measures how long each step of a write takes. {@link io.raftd.trace.WriteTracer} reads the clock
 * a few times per batch of entries, and keeps the readings in preallocated ring buffers. It
 * assembles the readings into a trace only if a client asks, or if a write was slow.
 *
 * <p>All times are microseconds of a monotonic clock. Nodes exchange only durations, so their
 * clocks need not agree. Consensus never depends on this package.
 */
@NullMarked
package io.raftd.trace;

import org.jspecify.annotations.NullMarked;
