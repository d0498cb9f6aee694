package io.raftd.node.port;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Picks the lenders out of the older part of an arriving history, for which the disk has no room.
 */
public interface HistorySieve {
    /** Knows the format of a history. */
    interface Factory {
        /**
         * Returns a sieve for a history that has arrived from {@code start} to {@code end}, or null
         * if the changes within the allowance need nothing older.
         */
        @Nullable
        HistorySieve open(HistoryFiles.Input arrived, long start, long end, long allowance)
                throws IOException;
    }

    /** Takes the bytes that precede all so far. Returns whether it needs more. */
    boolean prepend(byte[] bytes) throws IOException;

    Excerpt excerpt();
}
