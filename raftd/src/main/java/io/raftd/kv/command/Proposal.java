package io.raftd.kv.command;

import java.util.Arrays;

/**
 * The payload of a COMMAND log entry: a command and its session stamp. The stamp lets the store
 * recognize a retry of the command. {@link CommandCodec} defines the encoding.
 *
 * @param caller who has sent the command, as UTF-8, or nothing. It is only for people to read.
 */
public record Proposal(SessionStamp stamp, Command command, byte[] caller) {
    static final byte[] NO_CALLER = {};
    /** The feature level that a proposal with a caller needs. */
    public static final int CALLER_LEVEL = 4;

    /** A longer name is cut. */
    static final int MAX_CALLER_BYTES = 255;

    public Proposal {
        caller =
                caller.length > MAX_CALLER_BYTES ? Arrays.copyOf(caller, MAX_CALLER_BYTES) : caller;
    }

    public Proposal(SessionStamp stamp, Command command) {
        this(stamp, command, NO_CALLER);
    }

    /** Returns the feature level that a cluster needs before this proposal may enter its log. */
    public int featureLevel() {
        return Math.max(command.featureLevel(), caller.length == 0 ? 0 : CALLER_LEVEL);
    }
    /**
     * Returns whether the command belongs to a client session. If so, the store executes the
     * command at most once, even if the client retries it.
     */
    public boolean hasSession() {
        return !(command instanceof MvccCommand && stamp.equals(SessionStamp.NONE));
    }
}
