package io.raftd.transport;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the links need of the machine, which may be a simulated one. All calls and callbacks happen
 * on the event loop.
 */
public interface Dialer {
    /** One attempt of a {@link PeerLink}, to which it reports until it is closed. */
    interface Connection {
        /** Connects, and sends the link's HELLO. */
        void open(InetSocketAddress to);

        /** Returns whether the write buffer is below its high water mark. */
        boolean isWritable();

        /** Queues a frame or a Raft message until the next flush. */
        void write(Object message);

        void flush();

        void close();
    }

    Connection connection(PeerLink link);

    /** Resolves the address without caching the result. */
    void resolve(String address, Consumer<List<InetSocketAddress>> found, Consumer<String> failed);

    /** Returns the injected link faults, or null if fault injection is disabled. */
    @Nullable
    LinkFaults faults();

    long nanoTime();

    long random(long bound);

    void schedule(Runnable action, long delayMs);
}
