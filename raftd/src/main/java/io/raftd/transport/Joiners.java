package io.raftd.transport;

import io.netty.channel.Channel;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Joiner;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The nodes without a cluster that are connected to this node. They are only reported to the
 * operator. Use this class only on the event loop.
 */
public final class Joiners {
    private static final int LIMIT = 32;

    private final Map<Channel, Joiner> connected = new LinkedHashMap<>();

    /** Lists the sender of a validated HELLO for as long as its connection is open. */
    void add(Channel channel, Hello hello) {
        if (connected.size() < LIMIT) {
            connected.put(
                    channel,
                    Joiner.newBuilder()
                            .setNode(hello.getNode())
                            .setDisk(hello.getDisk())
                            .setAddress(hello.getAddress())
                            .setFeatureLevel(hello.getFeatureLevel())
                            .setMaxStateBytes(hello.getMaxStateBytes())
                            .build());
            channel.closeFuture().addListener(closed -> connected.remove(channel));
        }
    }

    /** Returns the nodes in the order in which they connected. Some may have joined since. */
    public List<Joiner> list() {
        return connected.values().stream().distinct().toList();
    }
}
