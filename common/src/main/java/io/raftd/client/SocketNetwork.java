package io.raftd.client;

import io.raftd.protocol.Endpoint;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The real {@link Network}: sockets on one selector. */
final class SocketNetwork implements Network {
    private final ByteStream.Factory sockets;
    private final Selector selector;

    SocketNetwork(ByteStream.Factory sockets) {
        this.sockets = sockets;
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public ByteStream stream(Endpoint endpoint, NodeConnection connection) {
        return sockets.create(endpoint, selector, connection);
    }

    @Override
    public void await(long until) throws IOException {
        long now = nanoTime();
        if (until <= now) {
            selector.selectNow();
        } else {
            selector.select(TimeUnit.NANOSECONDS.toMillis(until - now) + 1);
        }
    }

    @Override
    public List<NodeConnection> takeReadable() {
        List<NodeConnection> readable = new ArrayList<>();
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.isValid() && key.isReadable()) {
                readable.add((NodeConnection) key.attachment());
            }
        }
        selector.selectedKeys().clear();
        return readable;
    }

    @Override
    public void wake() {
        selector.wakeup();
    }

    @Override
    public void close() throws IOException {
        selector.close();
    }
}
