package io.raftd.node.port;

import java.io.IOException;

/**
 * Stores a node's events, such as elections, so that operators can read them later. The journal has
 * a size limit and drops its oldest events first. Consensus does not depend on it.
 *
 * <p>Methods may block on the disk. Only one thread may call them at a time.
 */
public interface Journal extends AutoCloseable {
    /**
     * Appends an event with the next sequence number, and returns that number. If this fails, no
     * part of the event is stored, and later appends may still succeed.
     */
    long append(byte[] event) throws IOException;

    /**
     * Returns the events whose sequence numbers are greater than {@code after}, oldest first. Their
     * total size is limited to about {@code maxBytes}.
     */
    JournalPage read(long after, int maxBytes) throws IOException;

    /** Returns a message about problems found since the last call, or an empty string. */
    String complaint();

    @Override
    void close() throws IOException;
}
