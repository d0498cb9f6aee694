package io.raftd.node;

/**
 * Accepts inputs for the node. Only the event loop's thread may call it. The node processes the
 * inputs in one batch, after all available inputs have been offered.
 */
@FunctionalInterface
public interface Inbox {
    /**
     * Queues an input. Returns false and drops the input if the inbox has reached its byte limit.
     * The limit applies only to client requests.
     */
    boolean offer(Input input);
}
