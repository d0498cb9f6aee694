package io.raftd.host;

import io.raftd.capacity.MemoryPlan;
import io.raftd.transport.Listener;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives the connection limits from the process's limit on open files. Some file descriptors are
 * reserved for the Raft log, the connections to peers and the JVM. Incoming connections share the
 * rest.
 *
 * @param clients the maximum number of client connections
 * @param unidentified the maximum number of connections that have not finished their handshake
 */
public record OpenFiles(int clients, int unidentified) {
    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final Pattern LINE = Pattern.compile("Max open files +([0-9]+) .*");
    private static final int RESERVED = 256;

    /** Returns the limits for this process. */
    public static OpenFiles shared() {
        return of(limit());
    }

    /** Returns the limits for a process that may open {@code limit} files. */
    static OpenFiles of(int limit) {
        int connections = limit - Math.min(RESERVED, limit / 3 * 2);
        int unidentified = Math.clamp(connections / 3, 1, Listener.MAX_UNIDENTIFIED);
        int clients = Math.clamp(connections - unidentified, 1, MemoryPlan.MAX_CLIENTS);
        return new OpenFiles(clients, unidentified);
    }

    private static int limit() {
        try {
            List<String> lines = Files.readAllLines(LIMITS);
            for (String line : lines) {
                Matcher m = LINE.matcher(line);
                if (m.matches()) {
                    return (int) Math.min(Integer.MAX_VALUE, Long.parseLong(m.group(1)));
                }
            }
        } catch (IOException e) {
            return MemoryPlan.MAX_CLIENTS;
        }
        return Integer.MAX_VALUE;
    }
}
