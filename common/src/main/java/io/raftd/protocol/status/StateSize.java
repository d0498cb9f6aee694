package io.raftd.protocol.status;

import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How much memory the replicated state uses and how much it may use, in bytes.
 *
 * @param limit the smallest limit that any member reports
 */
public record StateSize(long bytes, long limit) {
    private static final int WARNING_PERCENT = 80;

    /**
     * Returns the largest size and the smallest limit that these nodes report. Returns null if no
     * node reports a limit.
     */
    public static @Nullable StateSize of(List<Status> nodes) {
        long bytes = 0;
        long limit = Long.MAX_VALUE;
        for (Status node : nodes) {
            if (node.getStateLimit() > 0) {
                bytes = Math.max(bytes, node.getStateSize());
                limit = Math.min(limit, node.getStateLimit());
            }
        }
        return limit == Long.MAX_VALUE ? null : new StateSize(bytes, limit);
    }

    /**
     * Returns the percentage used, rounded down. It can exceed 100 if the state grew before the
     * limit was set.
     */
    public long percent() {
        return (long) (100.0 * bytes / limit);
    }

    public boolean isNearLimit() {
        return percent() >= WARNING_PERCENT;
    }

    /** Returns whether the node's heap has no space for a second copy of the state. */
    public static boolean fitsOnlyOnce(Status node) {
        return node.getStateLimit() > 0 && node.getStateSize() > node.getStateTwice();
    }

    /** Formats the size like {@code 31 of 38 MiB (81%)}. */
    @Override
    public String toString() {
        return Phrases.sizeOf(bytes, limit) + " (" + percent() + "%)";
    }
}
