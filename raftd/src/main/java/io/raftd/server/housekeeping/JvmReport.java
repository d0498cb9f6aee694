package io.raftd.server.housekeeping;

import io.raftd.text.Phrases;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes this JVM for a support bundle, which is an archive of diagnostic data. The environment,
 * system properties and JVM arguments can hold passwords, so the report includes only what is known
 * to be harmless.
 */
final class JvmReport {
    private static final List<String> PROPERTIES = List.of(
            "java.runtime.version",
            "java.vendor",
            "java.vm.name",
            "os.name",
            "os.version",
            "os.arch");

    /** Matches a JVM flag that is a switch, a number or a size. */
    private static final Pattern HARMLESS =
            Pattern.compile("-XX:[+-]\\w+|(-XX:\\w+=|-Xm[snx]|-Xss)[\\d.]+[kKmMgG]?");

    private static final Pattern NAME = Pattern.compile("(-XX:)?[\\w.-]*[=:]");
    private static final int MAX_FRAMES = 100;

    private JvmReport() {}

    static List<String> facts() {
        List<String> lines = new ArrayList<>();
        PROPERTIES.forEach(name -> lines.add(name + " = " + System.getProperty(name)));
        lines.add("pid = " + ProcessHandle.current().pid());
        lines.add("uptime = "
                + Phrases.duration(ManagementFactory.getRuntimeMXBean().getUptime()));
        lines.add("processors = " + Runtime.getRuntime().availableProcessors());
        lines.add("load average = "
                + ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        lines.add("heap limit = " + Phrases.size(Runtime.getRuntime().maxMemory()));
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            lines.add("used in " + pool.getName() + " = "
                    + Phrases.size(pool.getUsage().getUsed()));
        }
        for (GarbageCollectorMXBean gc : ManagementFactory.getGarbageCollectorMXBeans()) {
            lines.add("collector " + gc.getName() + " = "
                    + Phrases.count(gc.getCollectionCount(), "run") + " in "
                    + Phrases.duration(gc.getCollectionTime()));
        }
        for (String argument : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            lines.add("argument = " + redact(argument));
        }
        return lines;
    }

    static String redact(String argument) {
        if (HARMLESS.matcher(argument).matches()) {
            return argument;
        }
        Matcher name = NAME.matcher(argument);
        return (name.lookingAt() ? name.group() : "") + "(omitted)";
    }

    /** Returns a thread dump. It names threads, methods and the classes of locks, but no data. */
    static List<String> threads() {
        List<String> lines = new ArrayList<>();
        // The dump omits the locks that each thread holds. To find them, the JVM would pause the
        // node and scan the heap.
        for (ThreadInfo thread :
                ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, MAX_FRAMES)) {
            String owner = thread.getLockOwnerName();
            lines.add('"' + thread.getThreadName() + "\" " + thread.getThreadState()
                    + (thread.getLockName() == null ? "" : " on " + thread.getLockName())
                    + (owner == null ? "" : " held by \"" + owner + '"'));
            for (StackTraceElement frame : thread.getStackTrace()) {
                lines.add("    at " + frame);
            }
            lines.add("");
        }
        return lines;
    }
}
