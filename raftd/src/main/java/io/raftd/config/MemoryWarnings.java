package io.raftd.config;

import io.raftd.capacity.MemoryPlan;
import io.raftd.node.StateBudget;
import io.raftd.protocol.wire.Status.Warning;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;

/** Finds the settings that a node's memory cannot carry. The node starts in spite of them. */
public final class MemoryWarnings {
    /** The least that the JVM needs besides the heap. */
    private static final long JVM_BYTES = 64L << 20;

    private MemoryWarnings() {}

    /** Returns the warnings for this process. The launcher passes on the container's limit. */
    public static List<Warning> of(DaemonConfig config) {
        long heap = Runtime.getRuntime().maxMemory();
        List<Warning> warnings = of(
                config.id(),
                config.limits().state(),
                heap,
                Long.getLong("raftd.memoryLimitMiB", 0) << 20);
        // A write is in the heap twice, and must leave some of the memory for requests to others.
        int maxRequest = config.limits().maxRequest();
        if (2L * maxRequest > new MemoryPlan(heap).requests() / 8 * 7) {
            warnings.add(warning(
                    "the heap of " + config.id() + " is too small for requests of "
                            + Phrases.size(maxRequest),
                    "lower --max-request, or raise -Xmx in RAFTD_JAVA_OPTS"));
        }
        return warnings;
    }

    static List<Warning> of(String node, StateBudget state, long heap, long containerLimit) {
        List<Warning> warnings = new ArrayList<>();
        if (state.isLowered()) {

            warnings.add(warning(
                    node + " lowered --max-state from " + Phrases.size(state.requestedBytes())
                            + " to " + Phrases.size(state.maxBytes()) + " to fit its heap",
                    "restart " + node + " with " + MemoryPlan.settingFor(state.requestedBytes())));
        }
        if (containerLimit > 0 && heap + JVM_BYTES > containerLimit) {
            warnings.add(warning(
                    "the heap of " + node + ", " + Phrases.size(heap)
                            + ", does not fit within its memory limit of "
                            + Phrases.size(containerLimit),
                    "raise the container's memory limit, or lower -Xmx in RAFTD_JAVA_OPTS"));
        }
        return warnings;
    }

    private static Warning warning(String problem, String next) {
        return Warning.newBuilder().setProblem(problem).setNext(next).build();
    }
}
