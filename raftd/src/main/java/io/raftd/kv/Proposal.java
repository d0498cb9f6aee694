package io.raftd.kv;

/**
 * The payload of a COMMAND log entry: a command and its session stamp. The stamp lets the store
 * recognize a retry of the command. {@link CommandCodec} defines the encoding.
 */
public record Proposal(SessionStamp stamp, Command command) {}
