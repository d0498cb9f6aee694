package io.raftd.budget;

import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.PoolUsage;

import java.util.List;

/**
 * The pools of one node. All protocols draw on the same ones.
 *
 * @param requests the memory for unanswered requests and open streams
 */
public record Pools(Pool connections, Pool requests, Pool watches) {
    /** More requests than this would only wait longer. */
    private static final long MAX_REQUEST_BYTES = 256 << 20;

    /** The heap size of a watch without its keys. */
    private static final int WATCH_BYTES = 512;

    /** Divides the quarter of the heap that the state leaves free. */
    public static Pools of(long heapBytes, int connections) {
        return new Pools(
                Pool.ofCount("connections", connections),
                Pool.ofBytes("requests", Math.min(MAX_REQUEST_BYTES, heapBytes / 7)),
                Pool.ofBytes("watches", heapBytes / 16));
    }

    /** Returns what a watch on the keys costs. */
    public static long watchBytes(KeySpan keys) {
        return WATCH_BYTES + 2L * keys.getSerializedSize();
    }

    public List<PoolUsage> usage() {
        return List.of(connections.usage(), requests.usage(), watches.usage());
    }
}
