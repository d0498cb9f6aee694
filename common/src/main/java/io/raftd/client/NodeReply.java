package io.raftd.client;

import io.raftd.protocol.Endpoint;

/**
 * One node's reply to a request that was sent to all nodes.
 *
 * @param node the node's id, empty if unknown
 * @param outcome the node's answer, or a connection failure with the cause in its message. A
 *     failure has the code UNREACHABLE, unless the handshake was rejected with a more specific
 *     code.
 */
public record NodeReply(Endpoint endpoint, String node, Outcome outcome) {}
