package io.raftctl.lab.bench;

import com.google.protobuf.ByteString;

import io.raftd.client.LoadClient.Completion;

/**
 * The interface through which a benchmark sends requests to a cluster and reads the clock. One
 * thread submits requests and calls {@link #turn} to make progress.
 */
interface Traffic {
    /** Sets a key's value. The caller must not reuse the array until the request completes. */
    void put(int connection, ByteString key, byte[] value, Completion completion);

    /** Reads a key's value. */
    void get(int connection, ByteString key, boolean stale, Completion completion);

    /** Returns the number of requests whose completion callback has not run yet. */
    int inFlight();

    /**
     * Sends queued requests, waits for answers, and runs the completion callbacks. The wait ends no
     * later than {@code until}, which is a time on the clock of {@link #now}.
     */
    void turn(long until);

    /**
     * Returns the time in ns at which the last call of {@link #turn} ended. Inside a completion
     * callback, returns the answer's arrival time instead.
     */
    long now();
}
