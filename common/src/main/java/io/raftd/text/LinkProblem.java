package io.raftd.text;

/**
 * A node's reason for having no connection to a peer.
 *
 * @param peer the peer's node id
 * @param cause the reason in words, which are only for people
 */
public record LinkProblem(String peer, LinkFailure kind, String cause) {
    /** Returns the line that a node's status has for it. */
    @Override
    public String toString() {
        return peer + ": " + cause;
    }
}
