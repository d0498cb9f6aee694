package io.raftd.raft;

import java.util.Arrays;

/**
 * Shared parameters of the benchmarks that process log entries. Every invocation handles
 * {@value #ENTRIES} entries, whatever the batch size, so that per-entry costs are comparable.
 */
public final class Batches {
    /** The number of entries per invocation. */
    public static final int ENTRIES = 64;

    private static final int COMMAND_BYTES = 256;

    private Batches() {}

    /** Throws IllegalArgumentException unless the batch size divides {@link #ENTRIES}. */
    public static void check(int batch) {
        if (batch < 1 || ENTRIES % batch != 0) {
            throw new IllegalArgumentException(
                    ENTRIES + " entries are not batches of " + batch + " each");
        }
    }

    /** Returns a command of {@value #COMMAND_BYTES} bytes. */
    public static byte[] command() {
        byte[] command = new byte[COMMAND_BYTES];
        Arrays.fill(command, (byte) 'v');
        return command;
    }
}
