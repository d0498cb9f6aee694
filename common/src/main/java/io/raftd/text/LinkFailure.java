package io.raftd.text;

/** The kind of reason why one node has no connection to another. The most telling comes first. */
public enum LinkFailure {
    /** A fault that was injected on purpose cuts the link. */
    INJECTED,
    /** The other node was reached, but one end did not accept the other. */
    REJECTED,
    /** The network or the other node does not work. */
    OTHER
}
