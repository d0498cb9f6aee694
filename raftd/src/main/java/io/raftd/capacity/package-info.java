/**
 * How a node shares what it has. {@link io.raftd.capacity.MemoryPlan} sets every limit that depends
 * on the size of the heap. The package {@code clients} divides connections and memory among the
 * clients, and {@code work} divides the time of the event loop.
 */
@NullMarked
package io.raftd.capacity;

import org.jspecify.annotations.NullMarked;
