package io.raftd.client;

import static java.util.Objects.requireNonNull;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.TcpKeepalive;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking TCP connection. It resolves the host name and tries each IP address until a
 * connection succeeds.
 */
final class TcpStream implements ByteStream {
    /**
     * Creates TCP streams. This is an anonymous class, because a lambda would slow down the start
     * of a CLI command.
     */
    static final Factory FACTORY = new Factory() {
        @Override
        public ByteStream create(Endpoint endpoint, Selector selector, Object attachment) {
            return new TcpStream(endpoint, selector, attachment);
        }
    };

    private final Endpoint endpoint;
    private final Selector selector;
    private final Object attachment;

    /** The host's untried IP addresses, or null until the lookup finishes. */
    private volatile @Nullable Queue<InetAddress> untried;

    private @Nullable SocketChannel channel;
    private boolean loopback;

    private TcpStream(Endpoint endpoint, Selector selector, Object attachment) {
        this.endpoint = endpoint;
        this.selector = selector;
        this.attachment = attachment;
        if (isIpAddress(endpoint.host())) {
            new Lookup().run();
        } else {
            // Use a separate thread, so that a slow name server cannot delay other connections.
            Thread thread = new Thread(new Lookup(), "name-lookup");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static boolean isIpAddress(String host) {
        String[] parts = host.split("\\.", -1);
        try {
            int bits = 0;
            for (String part : parts) {
                bits |= Integer.parseInt(part);
            }
            return parts.length == 4 && bits >= 0 && bits <= 255;
        } catch (NumberFormatException notIpv4) {
            return host.contains(":");
        }
    }

    private final class Lookup implements Runnable {
        @Override
        public void run() {
            try {
                untried = new ArrayDeque<>(List.of(InetAddress.getAllByName(endpoint.host())));
            } catch (UnknownHostException e) {
                untried = new ArrayDeque<>();
            }
            selector.wakeup();
        }
    }

    @Override
    public boolean connect() throws IOException {
        Queue<InetAddress> resolved = untried;
        if (resolved == null) {
            return false;
        }
        IOException failure = null;
        while (channel != null || !resolved.isEmpty()) {
            try {
                return connectToNext(resolved);
            } catch (UnsupportedAddressTypeException e) {
                failure = new IOException("this machine does not support IPv6", e);
            } catch (IOException e) {
                failure = e;
            }
            close();
        }
        throw failure == null ? new UnknownHostException("unknown host") : failure;
    }

    @Override
    public @Nullable Endpoint takeUntriedAddress() {
        Queue<InetAddress> resolved = untried;
        return channel == null || resolved == null || resolved.isEmpty()
                ? null
                : new Endpoint(resolved.remove().getHostAddress(), endpoint.port());
    }

    private boolean connectToNext(Queue<InetAddress> resolved) throws IOException {
        if (channel == null) {
            InetAddress address = resolved.remove();
            // A connection to the wildcard address goes to this machine too.
            loopback = address.isLoopbackAddress() || address.isAnyLocalAddress();
            channel = SocketChannel.open();
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            TcpKeepalive.enable(channel);
            channel.connect(new InetSocketAddress(address, endpoint.port()));
        }
        boolean connected = channel.finishConnect();
        channel.register(
                selector, connected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, attachment);
        return connected;
    }

    @Override
    public boolean isLoopback() {
        return loopback;
    }

    @Override
    public int read(ByteBuffer to) throws IOException {
        return requireNonNull(channel).read(to);
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int written = requireNonNull(channel).write(from);
        int more = from.hasRemaining() ? SelectionKey.OP_WRITE : 0;
        channel.keyFor(selector).interestOps(SelectionKey.OP_READ | more);
        return written;
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
            channel = null;
        }
    }
}
