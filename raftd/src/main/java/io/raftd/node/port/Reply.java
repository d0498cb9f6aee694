package io.raftd.node.port;

import org.jspecify.annotations.Nullable;

/**
 * Receives the answer to a request. The node calls exactly one of the methods, once. The call runs
 * on the event loop and must not block.
 */
public interface Reply<T> {
    void done(T value);

    void refused(Refusal refusal);

    /** Returns the name of whoever has asked, or null if the node asks for itself. */
    default @Nullable String caller() {
        return null;
    }

    /** Returns whether the client has already been sent an answer, such as a timeout. */
    default boolean isAnswered() {
        return false;
    }

    /** Returns whether the client has disconnected, or has cancelled the request. */
    default boolean isAbandoned() {
        return false;
    }
}
