package io.raftd.client;

import org.jspecify.annotations.Nullable;

/**
 * How a client reached a node, or why it did not.
 *
 * @param relay the member that carried the connection, or null
 * @param local whether the obstacle may affect this client alone. It is false if a member could not
 *     connect to the node either, or if the node accepted the connection and then failed.
 */
public record Contact(@Nullable String relay, Obstacle obstacle, boolean local) {
    /** The node answered over a direct connection. */
    public static final Contact DIRECT = new Contact(null, Obstacle.NONE, false);

    /** The node did not answer, and nothing more is known. */
    public static final Contact FAILED = new Contact(null, Obstacle.ERROR, false);

    /** What kept a node from answering. */
    public enum Obstacle {
        NONE,
        /** Neither an answer nor an error arrived in time. */
        SILENCE,
        /** The node and the client do not accept each other's credentials. */
        DENIAL,
        ERROR,
        /** The node has answered BUSY, for example at its limit of connections. So it is up. */
        BUSY,
        /** The node runs a release that is too old for this client. */
        OLD_RELEASE
    }
}
