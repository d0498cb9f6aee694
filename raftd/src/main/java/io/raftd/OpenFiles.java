package io.raftd;

import io.raftd.transport.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How many files, sockets included, the process may have open, and who gets them. The log, the
 * peers and the JVM come first; connections share the rest.
 *
 * @param clients connections of clients at once
 * @param strangers connections at once that have not said what they are
 */
record OpenFiles(int clients, int strangers) {
    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final Pattern LINE = Pattern.compile("Max open files +([0-9]+) .*");
    private static final int MAX_CLIENTS = 10_000;
    private static final int RESERVED = 256;

    /** Of this process. */
    static OpenFiles shared() {
        return of(limit());
    }

    /** Of a process that may have so many files open. */
    static OpenFiles of(int limit) {
        int connections = limit - Math.min(RESERVED, limit / 3 * 2);
        int strangers = Math.min(Listener.MAX_UNIDENTIFIED, Math.max(1, connections / 3));
        int clients = Math.min(MAX_CLIENTS, Math.max(1, connections - strangers));
        return new OpenFiles(clients, strangers);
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
            return MAX_CLIENTS;
        }
        return Integer.MAX_VALUE;
    }
}
