package io.raftd.node.port;

/**
 * Accepts inputs for the node. Only the event loop's thread may use the inbox. The event loop first
 * offers all available inputs, and the node then processes them in one batch.
 */
@FunctionalInterface
public interface Inbox {
    /** Queues an input. Returns false and drops the input if the node has stopped. */
    boolean offer(Input input);
}
