package io.raftd.transport.accept;

import io.netty.channel.Channel;
import io.raftd.security.Caller;

/** Takes over the connections that speak HTTP. */
@FunctionalInterface
public interface HttpClients {
    /**
     * Adds handlers to the end of the channel's pipeline. They receive the input from its start.
     */
    void serve(Channel channel, Caller caller, boolean http2);
}
