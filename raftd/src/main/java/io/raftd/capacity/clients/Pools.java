package io.raftd.capacity.clients;

import io.raftd.capacity.MemoryPlan;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.PoolUsage;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The pools of one node. All protocols draw on the same ones.
 *
 * @param requests the memory for unanswered requests and open streams
 * @param answerBytes the limit for the unsent answers of each protocol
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

    /** The heap size of a watch without its keys. */
    private static final int WATCH_BYTES = 512;

    /** Returns pools whose limits follow the current plan. */
    public static Pools of(Supplier<MemoryPlan> plan, int connections, boolean tls) {
        return new Pools(
                Pool.ofCount(
                        "connections", () -> Math.min(connections, plan.get().maxClients(tls))),
                Pool.ofBytes("requests", () -> plan.get().requests()),
                Pool.ofBytes("watches", () -> plan.get().watches()),
                () -> plan.get().answers());
    }

    /** Returns what a watch on the keys costs. */
    public static long watchBytes(KeySpan keys) {
        return WATCH_BYTES + 2L * keys.getSerializedSize();
    }

    public List<PoolUsage> usage() {
        return List.of(connections.usage(), requests.usage(), watches.usage());
    }
}
