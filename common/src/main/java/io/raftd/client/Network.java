package io.raftd.client;

import io.raftd.protocol.Endpoint;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** The connections and the clock of a {@link ClientEngine}. The simulator has its own. */
interface Network extends Closeable {
    /** Reads a monotonic clock, in ns. */
    long nanoTime();

    /** Returns an unconnected stream that belongs to the connection. */
    ByteStream stream(Endpoint endpoint, NodeConnection connection);

    /** Waits until a stream can make progress, but not beyond the time {@code until}. */
    void await(long until) throws IOException;

    /** Returns the connections for which {@link #await} has found something to read. */
    List<NodeConnection> takeReadable();

    /** Ends the current or the next wait. Any thread may call this. */
    void wake();
}
