package io.raftd.monitoring;

import java.io.File;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.List;

/** Exports the metrics of the JVM process: garbage collection, memory and file descriptors. */
final class ProcessMetrics {
    private static final File DESCRIPTORS = new File("/proc/self/fd");

    /**
     * The garbage collectors to report. Beans whose names end in "Cycles" are left out, because
     * they measure concurrent work that does not pause the node.
     */
    private final List<GarbageCollectorMXBean> collectors =
            ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> !collector.getName().endsWith("Cycles"))
                    .toList();

    private final MemoryMXBean memory = ManagementFactory.getMemoryMXBean();

    void export(Exposition out) {
        for (GarbageCollectorMXBean collector : collectors) {
            out.summary(
                    Metric.JVM_GC_PAUSE_SECONDS,
                    collector.getCollectionCount(),
                    collector.getCollectionTime() / 1e3,
                    "gc",
                    collector.getName());
        }
        out.gauge(
                Metric.JVM_MEMORY_USED_BYTES,
                memory.getHeapMemoryUsage().getUsed(),
                "area",
                "heap");
        out.gauge(
                Metric.JVM_MEMORY_USED_BYTES,
                memory.getNonHeapMemoryUsage().getUsed(),
                "area",
                "nonheap");
        long open = openDescriptors();
        if (open > 0) {
            out.gauge(Metric.PROCESS_OPEN_FDS, open);
        }
    }

    /** Returns the number of open file descriptors, or 0 if it is unknown. */
    private static long openDescriptors() {
        // Since Linux 6.2, the size of this directory is the number of open descriptors. Reading
        // the size is cheaper than listing the directory, which has an entry for every connection.
        long size = DESCRIPTORS.length();
        String[] names = size > 0 ? null : DESCRIPTORS.list();
        return names == null ? size : names.length;
    }
}
