package io.raftd.server;

/**
 * The limits for one request.
 *
 * @param maxBytes for the combined size of a key and its value
 * @param maxOperations for the conditions of a transaction, and for each of its branches
 */
public record RequestLimits(int maxBytes, int maxOperations) {}
