package io.raftctl.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the clock and this process's place in job control from {@code /proc}. */
final class ProcFiles {
    private ProcFiles() {}

    /** Returns the time since boot in hundredths of a second, including any suspension. */
    static long uptime() {
        String line = read("/proc/uptime");
        return Long.parseLong(line.substring(0, line.indexOf(' ')).replace(".", ""));
    }

    static long session() {
        return Long.parseLong(stat()[3]);
    }

    /** Returns this process's group if it receives the terminal's Ctrl-C, otherwise "". */
    static String foregroundGroup() {
        String[] fields = stat();
        return fields[2].equals(fields[5]) ? fields[2] : "";
    }

    /** Returns the state, parent, group, session, terminal, foreground group, and more. */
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
