package io.raftd.kv;

/**
 * The payload of a COMMAND log entry: a command and the session stamp that deduplicates it.
 * {@link CommandCodec} defines the encoding.
 */
public record Proposal(SessionStamp stamp, Command command) {}
