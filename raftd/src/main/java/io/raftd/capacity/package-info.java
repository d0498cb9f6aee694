/**
 * Shares a node's limited resources, so that no client can exhaust them or starve the others.
 *
 * <p>{@link io.raftd.capacity.MemoryPlan} divides the heap into shares, and so sets every limit
 * that depends on its size. The package {@code clients} divides the shares for connections,
 * requests and watches among the clients, and the package {@code work} divides the time of the
 * event loop.
 *
 * <p>For example, with a heap of 1024 MiB, the state may take 375 MiB, unanswered requests 146 MiB,
 * and watches 64 MiB. A client that opens too many watches is refused further ones once it holds
 * most of those 64 MiB. The other clients can still open watches, and the memory for requests and
 * for the state is not affected.
 */
@NullMarked
package io.raftd.capacity;

import org.jspecify.annotations.NullMarked;
