package io.raftd.capacity.clients;

import io.raftd.capacity.MemoryPlan;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.PoolUsage;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The pools of one node. The clients of raftd's own protocol and of etcd's API share them.
 *
 * @param requests the memory for unanswered requests and open streams
 * @param answerBytes how many bytes of unsent answers each protocol may hold
 */
public record Pools(
        Pool connections,
        Pool requests,
        Pool watches,
        LongSupplier answerBytes,
        ClientTable clients) {
    public Pools(Pool connections, Pool requests, Pool watches, LongSupplier answerBytes) {
        this(connections, requests, watches, answerBytes, new ClientTable());
    }

    /** The bytes of heap that a watch takes, not counting the keys that define its range. */
    private static final int WATCH_BYTES = 512;

    /**
     * Returns pools whose limits shrink and grow with {@code plan}. The configured limit of
     * {@code connections} applies unless the plan allows fewer.
     */
    public static Pools of(Supplier<MemoryPlan> plan, int connections, boolean tls) {
        return new Pools(
                Pool.ofCount(
                        "connections", () -> Math.min(connections, plan.get().maxClients(tls))),
                Pool.ofBytes("requests", () -> plan.get().requests()),
                Pool.ofBytes("watches", () -> plan.get().watches()),
                () -> plan.get().answers());
    }

    /** Returns how many bytes a watch on these keys takes from the pool for watches. */
    public static long watchBytes(KeySpan keys) {
        return WATCH_BYTES + 2L * keys.getSerializedSize();
    }

    public List<PoolUsage> usage() {
        return List.of(connections.usage(), requests.usage(), watches.usage());
    }
}
