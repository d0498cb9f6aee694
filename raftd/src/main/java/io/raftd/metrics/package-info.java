/**
 * Lock-free counters, rates and histograms. One thread records values, and any thread may read
 * them. Callers pass in the time, in ns of a monotonic clock.
 */
@NullMarked
package io.raftd.metrics;

import org.jspecify.annotations.NullMarked;
