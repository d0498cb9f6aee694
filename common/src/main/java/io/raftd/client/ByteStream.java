package io.raftd.client;

import io.raftd.protocol.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking stream of bytes between the client and one node. The client does all its I/O
 * through this interface, so a layer such as TLS can wrap {@link TcpStream}. A stream must wake the
 * selector whenever it can make progress.
 */
interface ByteStream extends Closeable {
    /** Creates streams. */
    interface Factory {
        /**
         * Returns an unconnected stream. The stream will register with the selector and attach
         * {@code attachment} to its selection key.
         */
        ByteStream create(Endpoint endpoint, Selector selector, Object attachment);
    }

    /** Starts or continues connecting. Returns true once the stream can be read and written. */
    boolean connect() throws IOException;

    /**
     * Gives up an IP address of the host that this stream has not tried, so that another stream can
     * try it. Returns null if there is none.
     */
    default @Nullable Endpoint takeUntriedAddress() {
        return null;
    }

    /** Returns whether the bytes of this connected stream are known to stay on this machine. */
    default boolean isLoopback() {
        return false;
    }

    /**
     * Reads available bytes into the buffer. Returns the byte count, or -1 at the end of the
     * stream.
     */
    int read(ByteBuffer to) throws IOException;

    /**
     * Writes as many bytes as possible, and returns the byte count. Any bytes left in the buffer
     * have not been sent.
     */
    int write(ByteBuffer from) throws IOException;

    /** Continues to send bytes that {@link #write} has accepted but still holds in a buffer. */
    default void flush() throws IOException {}
}
