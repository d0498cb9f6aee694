package io.raftd.text;

/** Why there is no connection to a node. */
public enum LinkFailure {
    /** The host answered that nothing listens on the port. */
    REFUSED,
    /** The node was reached, but one end did not accept the other. */
    REJECTED,
    INJECTED,
    OTHER
}
