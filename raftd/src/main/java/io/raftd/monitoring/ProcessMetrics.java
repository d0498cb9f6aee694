package io.raftd.monitoring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Exports the metrics of the JVM process: garbage collection, memory and file descriptors. */
final class ProcessMetrics {
    private static final File DESCRIPTORS = new File("/proc/self/fd");
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

    /**
     * The garbage collectors to report. Beans whose names end in "Cycles" are left out, because
     * they measure concurrent work that does not pause the node.
     */
    private static final List<GarbageCollectorMXBean> COLLECTORS =
            ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> !collector.getName().endsWith("Cycles"))
                    .toList();

    private static final MemoryMXBean MEMORY = ManagementFactory.getMemoryMXBean();

    private ProcessMetrics() {}

    static void export(Exposition out) {
        for (GarbageCollectorMXBean collector : COLLECTORS) {
            out.summary(
                    Metric.JVM_GC_PAUSE_SECONDS,
                    collector.getCollectionCount(),
                    collector.getCollectionTime() / 1e3,
                    "gc",
                    collector.getName());
        }
        out.gauge(
                Metric.JVM_MEMORY_USED_BYTES,
                MEMORY.getHeapMemoryUsage().getUsed(),
                "area",
                "heap");
        out.gauge(
                Metric.JVM_MEMORY_USED_BYTES,
                MEMORY.getNonHeapMemoryUsage().getUsed(),
                "area",
                "nonheap");
        long open = openDescriptors();
        if (open > 0) {
            out.gauge(Metric.PROCESS_OPEN_FDS, open);
        }
        out.gauge(Metric.PROCESS_RESIDENT_MEMORY_BYTES, residentBytes());
    }

    private static long residentBytes() {
        try {
            Matcher resident = RESIDENT.matcher(Files.readString(STATUS, ISO_8859_1));
            return resident.find() ? Long.parseLong(resident.group(1)) << 10 : 0;
        } catch (IOException noProc) {
            return 0;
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
