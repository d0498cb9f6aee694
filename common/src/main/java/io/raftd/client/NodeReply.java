package io.raftd.client;

import io.raftd.protocol.Endpoint;

/**
 * One node's reply to a request that was sent to all nodes.
 *
 * @param node the node's id, empty if unknown
 * @param outcome the node's answer. If the connection failed, the code is UNREACHABLE or the node's
 *     refusal code, and the message gives the cause.
 */
public record NodeReply(Endpoint endpoint, String node, Outcome outcome) {}
