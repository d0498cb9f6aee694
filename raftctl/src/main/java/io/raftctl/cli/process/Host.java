package io.raftctl.cli.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This machine and its processes. The facts come from Linux's /proc if it exists, and otherwise
 * from the JDK and from POSIX tools. A zombie counts as exited.
 */
public final class Host {
    public static final Host LOCAL =
            new Host(Path.of("/proc"), System.getenv().getOrDefault("PATH", "/bin:/usr/bin"));

    private static final Duration EXEC_TIME = Duration.ofSeconds(2);
    private static final int MAX_FILE_BYTES = 128 << 10;
    private static final int MAX_LINE_BYTES = 2 << 10;
    private static final String FIRST_THREADS_CHILDREN =
            "self/task/" + ProcessHandle.current().pid() + "/children";

    private final Path proc;
    private final boolean hasProc;
    private final String searchPath;

    Host(Path proc, String searchPath) {
        this.proc = proc;
        this.searchPath = searchPath;
        hasProc = Files.exists(proc.resolve("self/stat"));
    }

    /** Returns the host name, without asking a name server. */
    public String name() {
        String name = line("sys/kernel/hostname");
        return name.isEmpty() ? output("uname", "-n") : name;
    }

    /** Returns the files of this name on the PATH, whether or not they are executable. */
    List<File> onPath(String name) {
        return Stream.of(searchPath.split(":", -1))
                .map(directory -> new File(directory.isEmpty() ? "." : directory, name))
                .filter(File::isFile)
                .toList();
    }

    private boolean has(String program) {
        return onPath(program).stream().anyMatch(File::canExecute);
    }

    /**
     * Returns a command line that runs the command out of reach of the terminal's signals: in a
     * session of its own if possible, and otherwise ignoring them.
     */
    public List<String> detached(List<String> command) {
        List<String> line = new ArrayList<>(
                has("setsid")
                        ? List.of("setsid", "--")
                        : List.of(
                                "/bin/sh",
                                "-c",
                                "trap '' HUP INT QUIT TSTP; exec \"$@\"",
                                "raftctl"));
        line.addAll(command);
        return line;
    }

    /** Returns the pids whose command line has these words in a row. */
    public List<Long> processesWith(String... words) {
        return pids().filter(
                        pid -> Collections.indexOfSubList(commandLine(pid), List.of(words)) >= 0)
                .toList();
    }

    private static Stream<Long> pids() {
        return ProcessHandle.allProcesses().map(ProcessHandle::pid);
    }

    /** Returns the program and its arguments, or nothing if the process has exited. */
    public List<String> commandLine(long pid) {
        if (!hasProc) {
            List<String> words = new ArrayList<>();
            ProcessHandle.of(pid).map(ProcessHandle::info).ifPresent(info -> {
                info.command().ifPresent(words::add);
                info.arguments().ifPresent(arguments -> Collections.addAll(words, arguments));
            });
            return words;
        }
        // On Linux, the JDK drops long command lines. And during an exec the kernel shows no words,
        // so wait for those of the new program.
        StringBuilder words = new StringBuilder();
        Deadline.after(EXEC_TIME)
                .await(() ->
                        !words.append(read(pid + "/cmdline", MAX_FILE_BYTES)).isEmpty()
                                || !hasMemory(pid));
        return words.isEmpty() ? List.of() : List.of(words.toString().split("\0", 0));
    }

    /** Returns false for a process that has exited, and for a thread of the kernel. */
    private boolean hasMemory(long pid) {
        String pages = line(pid + "/statm");
        return !pages.isEmpty() && !pages.startsWith("0 ");
    }

    /** Returns whether a signal has paused the process. */
    public boolean isPaused(long pid) {
        String id = Long.toString(pid);
        return (hasProc ? stat(id)[0] : output("ps", "-o", "state=", "-p", id)).startsWith("T");
    }

    /** Sends the named signal, such as TERM. Does nothing if the process has exited. */
    public void signal(String name, long pid) {
        output("/bin/sh", "-c", "kill -s \"$1\" \"$2\"", "kill", name, Long.toString(pid));
    }

    /** Returns the first port that the system gives to outgoing connections, if it is known. */
    public OptionalInt firstEphemeralPort() {
        String first = line("sys/net/ipv4/ip_local_port_range").split("\\s", 2)[0];
        return first.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(first));
    }

    /** A process that listens on a port, and the short name of its program. */
    public record Listener(long pid, String program) {}

    /** Returns the process that listens on the TCP port, or null if none is visible. */
    public @Nullable Listener listener(int port) {
        String local = ":%04X".formatted(port);
        // Field 1 is the local address, 3 the state (0A is LISTEN), and 9 the inode.
        return Stream.of("net/tcp", "net/tcp6")
                .flatMap(table -> lines(table).stream())
                .map(line -> line.strip().split("\\s+", -1))
                .filter(row -> row.length > 9 && row[1].endsWith(local) && row[3].equals("0A"))
                .flatMap(row -> pids().filter(pid -> holds(pid, "socket:[" + row[9] + "]")))
                .findFirst()
                .map(pid -> new Listener(pid, line(pid + "/comm")))
                .orElse(null);
    }

    private boolean holds(long pid, String socket) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(proc.resolve(pid + "/fd"))) {
            for (Path file : files) {
                if (Files.readSymbolicLink(file).toString().equals(socket)) {
                    return true;
                }
            }
            return false;
        } catch (IOException hidden) {
            return false;
        }
    }

    /**
     * Returns what this machine lacks for a {@link GuardProcess}. The methods after this one work
     * only if it lacks nothing.
     */
    List<String> lacksForGuard() {
        return !hasProc || line("uptime").isEmpty()
                ? List.of("Linux's /proc")
                : Stream.of("setsid", "grep", "sleep", "timeout")
                        .filter(tool -> !has(tool))
                        .toList();
    }

    /** Returns the hundredths of a second since boot, including the time of any suspension. */
    long uptime() {
        return Long.parseLong(line("uptime").split(" ", 2)[0].replace(".", ""));
    }

    long session() {
        return Long.parseLong(stat("self")[3]);
    }

    /** Returns the session of a process, or nothing if that has exited. */
    OptionalLong session(long pid) {
        String[] fields = stat(Long.toString(pid));
        return fields.length > 3
                ? OptionalLong.of(Long.parseLong(fields[3]))
                : OptionalLong.empty();
    }

    /** Returns whether the kernel supports {@link #childrenOfFirstThread}. */
    boolean listsChildren() {
        return Files.exists(proc.resolve(FIRST_THREADS_CHILDREN));
    }

    List<Long> childrenOfFirstThread() {
        return lines(FIRST_THREADS_CHILDREN).stream()
                .flatMap(line -> Stream.of(line.strip().split(" ", -1)))
                .map(Long::valueOf)
                .toList();
    }

    /** Returns this process's group if it receives the terminal's Ctrl-C, and otherwise "". */
    String foregroundGroup() {
        String[] fields = stat("self");
        return fields[2].equals(fields[5]) ? fields[2] : "";
    }

    /** Returns the state, parent, group, session, terminal, foreground group, and more. */
    private String[] stat(String process) {
        String line = line(process + "/stat");
        return line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1);
    }

    private String line(String file) {
        return read(file, MAX_LINE_BYTES).strip();
    }

    private List<String> lines(String file) {
        try {
            return Files.readAllLines(proc.resolve(file));
        } catch (IOException absent) {
            return List.of();
        }
    }

    /**
     * Reads a file under /proc, or returns "" if it is absent. It takes one system call, because an
     * exec between two would mix the command lines of two programs.
     */
    private String read(String file, int maxBytes) {
        byte[] bytes = new byte[maxBytes];
        try (InputStream in = new FileInputStream(proc.resolve(file).toFile())) {
            return new String(bytes, 0, Math.max(0, in.read(bytes)), UTF_8);
        } catch (IOException absent) {
            return "";
        }
    }

    private static String output(String... command) {
        ProcessBuilder tool =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        try (InputStream out = tool.start().getInputStream()) {
            return new String(out.readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot run " + command[0] + ": " + FileProblem.reason(e))
                    .withNext("check that it is installed and on the PATH");
        }
    }
}
