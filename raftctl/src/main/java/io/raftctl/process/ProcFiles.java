package io.raftctl.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * Reads the system's uptime, and this process's session and process group, from Linux's
 * {@code /proc} file system.
 */
final class ProcFiles {
    private ProcFiles() {}

    /**
     * Returns the time since boot in hundredths of a second, including any time that the machine
     * was suspended.
     */
    static long uptime() {
        String line = read("/proc/uptime");
        return Long.parseLong(line.substring(0, line.indexOf(' ')).replace(".", ""));
    }

    static long session() {
        return Long.parseLong(stat()[3]);
    }

    /**
     * Returns the id of this process's group if it is the terminal's foreground group, which
     * receives Ctrl-C. Otherwise returns "".
     */
    static String foregroundGroup() {
        String[] fields = stat();
        return fields[2].equals(fields[5]) ? fields[2] : "";
    }

    /**
     * Returns the fields of {@code /proc/self/stat} after the program's name. The first six are the
     * state, parent pid, process group, session, terminal and foreground process group.
     */
    private static String[] stat() {
        String line = read("/proc/self/stat");
        return line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
    }

    private static String read(String file) {
        try (InputStream in = new FileInputStream(file)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
