package io.raftd.node.port;

/**
 * Receives the answer to a request. The node calls exactly one of the methods, once. The call runs
 * on the event loop and must not block.
 */
public interface Reply<T> {
    void done(T value);

    void refused(Refusal refusal);
}
