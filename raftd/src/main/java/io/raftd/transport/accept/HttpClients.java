package io.raftd.transport.accept;

import io.netty.channel.Channel;
import io.raftd.security.Credentials;

/**
 * Serves HTTP clients. The node's port accepts several protocols, and each connection that turns
 * out to speak HTTP is handed to this interface.
 */
@FunctionalInterface
public interface HttpClients {
    /**
     * Adds handlers to the end of the channel's pipeline. These handlers receive all of the
     * connection's input, including the bytes that were read to detect the protocol.
     */
    void serve(Channel channel, Credentials caller, boolean http2);
}
