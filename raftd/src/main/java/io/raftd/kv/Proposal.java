package io.raftd.kv;

/**
 * The payload of a COMMAND log entry: a command and its session stamp. The stamp lets the store
 * recognize a retry of the command. {@link CommandCodec} defines the encoding.
 */
public record Proposal(SessionStamp stamp, Command command) {
    /** Returns whether the store deduplicates the command. */
    public boolean hasSession() {
        return !(command instanceof CoordinationCommand && stamp.equals(SessionStamp.NONE));
    }
}
