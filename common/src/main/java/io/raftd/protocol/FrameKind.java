package io.raftd.protocol;

import org.jspecify.annotations.Nullable;

/** The type of a frame in the wire protocol. */
public enum FrameKind {
    /** The first frame, sent by the side that connects. */
    HELLO(1),
    /** Accepts a HELLO. A client receives another WELCOME when the members change. */
    WELCOME(2),
    /** Gives the reason why the sender is closing the connection. */
    REFUSED(3),
    /** A client's request. */
    REQUEST(4),
    /** The answer to the REQUEST with the same id. */
    RESPONSE(5),
    /** A one-way Raft message between members. */
    MESSAGE(6),
    /** A one-way bootstrap message between nodes that have no cluster yet. */
    BOOTSTRAP(7);

    private static final FrameKind[] KINDS = values();

    private final int code;

    FrameKind(int code) {
        this.code = code;
    }

    /** Returns the code on the wire. */
    public int code() {
        return code;
    }

    /** Returns the kind with this code, or null if the code is unknown. */
    public static @Nullable FrameKind of(int code) {
        return code >= 1 && code <= KINDS.length ? KINDS[code - 1] : null;
    }
}
