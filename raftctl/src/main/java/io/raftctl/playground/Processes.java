package io.raftctl.playground;

import io.raftctl.cli.Deadline;
import io.raftd.protocol.ErrorCode;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds processes through Linux's /proc and sends them signals. A zombie counts as exited. */
final class Processes {
    private static final Path PROC = Path.of("/proc");
    private static final Duration EXEC_TIME = Duration.ofSeconds(2);
    private static final int MAX_FILE_BYTES = 128 << 10;

    private static final Pattern NODE =
            Pattern.compile("\0io[.]raftd[.]Main\0(?:.*\0)?--id[=\0]([A-Za-z0-9._-]+)\0");

    private Processes() {}

    /** Returns the pids whose command line has {@code word} directly followed by {@code next}. */
    static List<Long> with(String word, String next) {
        String wanted = "\0" + word + "\0" + next + "\0";
        List<Long> found = new ArrayList<>();
        for (long pid : all()) {
            if (("\0" + commandLine(pid)).contains(wanted)) {
                found.add(pid);
            }
        }
        return found;
    }

    static List<Long> all() {
        List<Long> pids = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path entry : entries) {
                pids.add(Long.parseLong(entry.getFileName().toString()));
            }
        } catch (IOException e) {
            throw PlaygroundException.failed("cannot list the processes in /proc", e);
        }
        return pids;
    }

    /** Returns whether a signal has paused the process. */
    static boolean isPaused(long pid) {
        String stat = read(pid, "stat");
        return stat.startsWith(" T", stat.lastIndexOf(')') + 1);
    }

    /** Returns the program's name. For raftd, the node id is appended, as in "raftd n1". */
    static String name(long pid) {
        String words = commandLine(pid);
        Matcher id = NODE.matcher(words);
        return id.find()
                ? "raftd " + id.group(1)
                : read(pid, "comm").strip().replaceAll("\\p{Cntrl}", "?");
    }

    /** Sends the named signal, such as TERM. Does nothing if the process has exited. */
    static void signal(String name, long pid) {
        run(
                "sh",
                "-c",
                "kill -s \"$1\" \"$2\" 2>/dev/null || :",
                "kill",
                name,
                String.valueOf(pid));
    }

    private static void run(String... command) {
        try {
            new ProcessBuilder(command).inheritIO().start().waitFor();
        } catch (IOException e) {
            throw PlaygroundException.failed("cannot run " + command[0], e);
        } catch (InterruptedException e) {
            throw new PlaygroundException(ErrorCode.INTERRUPTED, "interrupted");
        }
    }

    /**
     * Returns the words of the command line, each followed by NUL, or "" if the process has exited.
     * During an exec the kernel shows no words, so this method waits for those of the new program.
     */
    private static String commandLine(long pid) {
        StringBuilder words = new StringBuilder();
        Deadline.after(EXEC_TIME)
                .await(() -> !words.append(read(pid, "cmdline")).isEmpty() || !hasMemory(pid));
        return words.toString();
    }

    /** Returns false for a process that has exited, and for a thread of the kernel. */
    private static boolean hasMemory(long pid) {
        String pages = read(pid, "statm");
        return !pages.isEmpty() && !pages.startsWith("0 ");
    }

    /**
     * Reads a file under /proc/PID, or returns "" if the process has exited. It takes one system
     * call, because an exec between two would mix the command lines of two programs.
     */
    private static String read(long pid, String file) {
        byte[] bytes = new byte[MAX_FILE_BYTES];
        try (InputStream in = new FileInputStream(PROC.resolve(pid + "/" + file).toFile())) {
            return new String(bytes, 0, Math.max(0, in.read(bytes)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
