package io.raftd.transport;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections to a node's peers, and gives the {@link PeerLink}s a clock, timers and
 * random numbers. The daemon implements it with sockets, and the simulator with a model of the
 * network. All calls and callbacks happen on the event loop.
 */
public interface Dialer {
    /** One connection to a peer. It tells its {@link PeerLink} what happens until it is closed. */
    interface Connection {
        /** Connects to the peer, and begins the handshake by sending a HELLO frame. */
        void open(InetSocketAddress to);

        /** Returns whether the write buffer is below its high water mark. */
        boolean isWritable();

        /** Queues a frame or a Raft message until the next flush. */
        void write(Object message);

        void flush();

        void close();
    }

    /** Returns a new connection for a link, which is not open yet. */
    Connection connection(PeerLink link);

    /**
     * Looks up a host:port, and passes on its IP addresses or the reason for the failure. Nothing
     * is cached, because a peer may return under another IP address.
     */
    void resolve(String address, Consumer<List<InetSocketAddress>> found, Consumer<String> failed);

    /** Returns the injected link faults, or null if fault injection is disabled. */
    @Nullable
    LinkFaults faults();

    long nanoTime();

    /** Returns a random number from 0 up to, but not including, {@code bound}. */
    long random(long bound);

    void schedule(Runnable action, long delayMs);
}
