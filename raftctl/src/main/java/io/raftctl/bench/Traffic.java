package io.raftctl.bench;

import com.google.protobuf.ByteString;

import io.raftd.client.LoadClient.Completion;

/**
 * A benchmark's access to a cluster and to the clock. One thread submits requests and calls
 * {@link #turn} to make progress.
 */
interface Traffic {
    /** Sets a key's value. The caller must not reuse the array until the request completes. */
    void put(int connection, ByteString key, byte[] value, Completion completion);

    /** Reads a key's value. */
    void get(int connection, ByteString key, boolean stale, Completion completion);

    /** Returns the number of requests whose completion has not run yet. */
    int inFlight();

    /**
     * Sends queued requests, waits for answers until the given time at most, and runs completions.
     */
    void turn(long until);

    /**
     * Returns the time in ns. Inside a completion it is the answer's arrival time. Otherwise it is
     * the end of the last turn.
     */
    long now();
}
