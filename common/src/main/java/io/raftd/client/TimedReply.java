package io.raftd.client;

/**
 * One node's reply to a request that was sent to all nodes, with the times of that node's round
 * trip. The times are {@link System#nanoTime} values, and have a meaning only if the node answered.
 */
public record TimedReply(NodeReply reply, long sentAt, long answeredAt, Contact contact) {}
