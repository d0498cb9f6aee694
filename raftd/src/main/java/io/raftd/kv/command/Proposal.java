package io.raftd.kv.command;

/**
 * The payload of a COMMAND log entry: a command and its session stamp. The stamp lets the store
 * recognize a retry of the command. {@link CommandCodec} defines the encoding.
 */
public record Proposal(SessionStamp stamp, Command command) {
    /**
     * Returns whether the command belongs to a client session. If so, the store executes the
     * command at most once, even if the client retries it.
     */
    public boolean hasSession() {
        return !(command instanceof MvccCommand && stamp.equals(SessionStamp.NONE));
    }
}
