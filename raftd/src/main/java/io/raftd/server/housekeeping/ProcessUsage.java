package io.raftd.server.housekeeping;

import io.raftd.protocol.wire.Activity;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Measures the process on request, beside the event loop, because that reads files. */
public final class ProcessUsage {
    private final Executor background;
    private final AtomicBoolean measuring = new AtomicBoolean();
    private volatile Activity.@Nullable Process last;

    ProcessUsage(Executor background) {
        this.background = background;
    }

    /** Returns the last measurement, or null if there is none yet, and begins another. */
    public Activity.@Nullable Process next() {
        if (measuring.compareAndSet(false, true)) {
            background.execute(() -> {
                last = measure();
                measuring.set(false);
            });
        }
        return last;
    }

    private static Activity.Process measure() {
        Runtime jvm = Runtime.getRuntime();
        Activity.Process.Builder usage = Activity.Process.newBuilder()
                .setUptimeMs(ManagementFactory.getRuntimeMXBean().getUptime())
                .setCpuMs(ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .map(Duration::toMillis)
                        .orElse(0L))
                .setHeapBytes(jvm.totalMemory() - jvm.freeMemory())
                .setMaxHeapBytes(jvm.maxMemory());
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            // Cycles are concurrent work, which does not pause the node.
            if (!collector.getName().endsWith("Cycles")) {
                usage.setPauses(usage.getPauses() + collector.getCollectionCount())
                        .setPausedMs(usage.getPausedMs() + collector.getCollectionTime());
            }
        }
        return usage.build();
    }
}
