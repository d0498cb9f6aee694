package io.raftctl.storage.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks how much more memory this process may take. Beyond that, Linux kills the largest process
 * of the container or the machine, which may be a node.
 */
final class MemoryLimits {
    static final MemoryLimits LOCAL = new MemoryLimits(Path.of("/"));

    /** For the JVM's own growth, and for what is allocated between two checks. */
    private static final long MARGIN = 32 << 20;

    /** A limit on this process. The page cache counts as free, since it gives way. */
    record Limit(String owner, long bytes, long freeBytes) {}

    /** The names that a version of cgroups uses. */
    private record Version(String mount, String limit, String usage, String statPrefix) {}

    private static final Version V1 = new Version(
            "sys/fs/cgroup/memory", "memory.limit_in_bytes", "memory.usage_in_bytes", "total_");
    private static final Version V2 =
            new Version("sys/fs/cgroup", "memory.max", "memory.current", "");

    private final Path root;

    /** {@code root} is the directory that has {@code proc} and {@code sys}. */
    MemoryLimits(Path root) {
        this.root = root;
    }

    /**
     * Fails unless there is space to load a snapshot of this size. While the collector copies them,
     * the keys take up to twice that.
     */
    void checkForSnapshot(long bytes) {
        check(Math.min(Runtime.getRuntime().maxMemory(), 2 * bytes));
    }

    /** Fails unless the next collection has space to copy the young generation. */
    void checkForGrowth() {
        Runtime heap = Runtime.getRuntime();
        check(Math.min(heap.totalMemory() - heap.freeMemory(), heap.totalMemory() / 3));
    }

    private void check(long bytes) {
        Optional<Limit> tightest =
                limits().stream().min(Comparator.comparingLong(Limit::freeBytes));
        if (tightest.isPresent() && tightest.get().freeBytes < bytes + MARGIN) {
            throw MemoryException.noSpace(bytes + MARGIN, tightest.get());
        }
    }

    /** Returns the limits of the machine and of every enclosing cgroup, as far as they show. */
    private List<Limit> limits() {
        List<Limit> limits = new ArrayList<>();
        List<String> machine = lines(root.resolve("proc/meminfo"));
        number(machine, "MemAvailable:")
                .ifPresent(available -> limits.add(new Limit(
                        "this machine",
                        sum(machine, "MemTotal:", "SwapTotal:") << 10,
                        (available + sum(machine, "SwapFree:")) << 10)));
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            String[] fields = line.split(":", 3);
            if (fields[1].isEmpty() || fields[1].equals("memory")) {
                Version version = fields[1].isEmpty() ? V2 : V1;
                Path mount = root.resolve(version.mount);
                Stream.iterate(
                                Path.of(mount + fields[2]).normalize(),
                                group -> group.startsWith(mount),
                                Path::getParent)
                        .forEach(group -> limit(group, version).ifPresent(limits::add));
            }
        }
        return limits;
    }

    private static Optional<Limit> limit(Path group, Version version) {
        return number(lines(group.resolve(version.limit)), "").map(bytes -> {
            long cached = sum(
                    lines(group.resolve("memory.stat")),
                    version.statPrefix + "active_file ",
                    version.statPrefix + "inactive_file ");
            long used = Math.max(0, sum(lines(group.resolve(version.usage)), "") - cached);
            return new Limit("this container", bytes, Math.max(0, bytes - used));
        });
    }

    private static long sum(List<String> lines, String... labels) {
        return Stream.of(labels)
                .mapToLong(label -> number(lines, label).orElse(0L))
                .sum();
    }

    /** Returns the number after a label at the start of a line. A limit of "max" is no number. */
    private static Optional<Long> number(List<String> lines, String label) {
        return lines.stream()
                .filter(line -> line.startsWith(label))
                .map(line -> line.substring(label.length()).replace("kB", "").strip())
                .filter(value -> value.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .findFirst();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.isReadable(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
