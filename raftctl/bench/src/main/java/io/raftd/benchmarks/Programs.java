package io.raftd.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Runs other programs, looks at them, and cleans up after them. */
final class Programs {
    private Programs() {}

    /** Runs a program and returns its output. Its errors go to ours. */
    static String output(ProcessBuilder builder) throws IOException {
        return output(builder, 0);
    }

    static String output(ProcessBuilder builder, int worstExit) throws IOException {
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        int exit = process.onExit().join().exitValue();
        if (exit > worstExit) {
            throw new IOException(String.join(" ", builder.command()) + ": exit code " + exit);
        }
        return output;
    }

    /** Runs a program, and drops its output. Its errors are shown only if it fails. */
    static void run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        process.getOutputStream().close();
        String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
        int exit = process.onExit().join().exitValue();
        if (exit != 0) {
            throw new IOException(
                    String.join(" ", command) + ": exit code " + exit + ": " + errors);
        }
    }

    /** Returns a command with further words. */
    static List<String> with(List<String> command, String... words) {
        return Stream.concat(command.stream(), Stream.of(words)).toList();
    }

    static boolean exists(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .map(place -> program.contains("/") ? Path.of(program) : Path.of(place, program))
                .anyMatch(Files::isExecutable);
    }

    /** Returns the command that runs a class on this Java. */
    static ProcessBuilder java(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                Subject.HEAP,
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** Returns the highest value of a field of /proc/PID/status among these processes. */
    static double mostMemoryMib(List<Long> pids, String field) throws IOException {
        long most = 0;
        for (long pid : pids) {
            most = Math.max(most, number(pid, "status", field));
        }
        return most / 1024.0;
    }

    /** Returns how many bytes these processes have given the disk to write, in whole pages. */
    static long writtenBytes(List<Long> pids) throws IOException {
        long sum = 0;
        for (long pid : pids) {
            sum += number(pid, "io", "write_bytes");
        }
        return sum;
    }

    /** Returns the CPU time of all children of this process that have ended. */
    static Duration cpuTimeOfChildren() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        // The fields 16 and 17 count hundredths of a second. The third follows the name.
        List<String> fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
        return Duration.ofMillis(
                10 * (Long.parseLong(fields.get(13)) + Long.parseLong(fields.get(14))));
    }

    private static long number(long pid, String file, String field) throws IOException {
        Path path = Path.of("/proc/" + pid, file);
        for (String line : Files.readAllLines(path)) {
            if (line.startsWith(field + ":")) {
                return Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        throw new IOException(path + " has no " + field);
    }

    /** Kills the nodes, and deletes this run's directory. */
    static void endAll(Path work) {
        ProcessHandle.current()
                .descendants()
                .filter(ProcessHandle::destroyForcibly)
                .toList()
                .forEach(process -> process.onExit().join());
        try {
            delete(work);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
