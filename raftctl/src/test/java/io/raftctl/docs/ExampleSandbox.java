package io.raftctl.docs;

import static org.assertj.core.api.Assertions.fail;

import io.raftctl.house.Sources;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * Runs documented commands in bash, with a temporary home directory and free ports. Closing the
 * sandbox kills every process that the commands started.
 */
final class ExampleSandbox implements AutoCloseable {
    private static final String PLAYGROUND_UP = "raftctl\\b.* playground( up)?(?= -|$)";
    private static final Pattern STARTS_NODES =
            Pattern.compile("(?m)\\braftd (-|start)|" + PLAYGROUND_UP);

    private final Path home;

    /**
     * The leading digits of ten free ports. These digits replace the "700" of the documented ports
     * 7000 to 7009.
     */
    private final String portPrefix = String.valueOf(FreePorts.consecutive(19).get(9) / 10);

    private final List<String> wrapper;

    /**
     * {@code wrapper} is a command that prepares the working directory, and runs its last
     * arguments.
     */
    ExampleSandbox(Path home, String... wrapper) throws IOException {
        this.wrapper = List.of(wrapper);
        this.home = home.toRealPath();
    }

    static boolean startsNodes(ConsoleExample example) {
        return STARTS_NODES.matcher(example.command()).find();
    }

    /**
     * Runs the commands in one shell and a new directory. Fails if any result differs from the
     * documented result.
     */
    void verify(List<ConsoleExample> examples) throws IOException {
        Path results = Files.createTempDirectory(home, "results");
        Process shell = start(Files.writeString(results.resolve("script"), script(examples)));
        if (!Subprocess.exits(shell, Duration.ofMinutes(4).plusSeconds(8L * examples.size()))) {
            Subprocess.kill(shell);
        }
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < examples.size(); i++) {
            ConsoleExample example = examples.get(i);
            String output = read(results.resolve(i + ".out"));
            String exit = read(results.resolve(i + ".exit")).strip();
            boolean wrongExit = !exit.equals(String.valueOf(example.exit()));
            if (wrongExit || !DocumentedOutput.matches(example.output(), output)) {
                differences.add("$ %s%n%s%n-- but got exit code %s and:%n%s"
                        .formatted(example.command(), example.output().strip(), exit, output));
            }
            if (wrongExit) {
                break;
            }
        }
        if (!differences.isEmpty()) {
            fail(String.join("\n", differences) + read(results.resolve("shell.out")));
        }
    }

    /**
     * Builds a script that runs the commands. It saves each command's output and exit code in files
     * next to the script, and stops at the first unexpected exit code.
     */
    private String script(List<ConsoleExample> examples) {
        StringBuilder script = new StringBuilder("set -o pipefail\n");
        for (int i = 0; i < examples.size(); i++) {
            ConsoleExample example = examples.get(i);
            script.append("""
                    { %1$s
                    } >"${0%%/*}/%2$s.out" 2>&1
                    code=$?
                    echo $code >"${0%%/*}/%2$s.exit"
                    [ $code = %3$s ] || exit
                    disown -a
                    """.formatted(withFreePorts(example.command()), i, example.exit()));
        }
        return script.toString();
    }

    private String withFreePorts(String text) {
        return text.replaceAll("(?m)" + PLAYGROUND_UP + "(?!.*--base-port)", "$0 --base-port 7001")
                .replaceAll("\\b700(?=\\d\\b|\\$)", portPrefix);
    }

    private Process start(Path script) throws IOException {
        Path directory = Files.createTempDirectory(home, "work");
        for (String name : List.of("raftctl", "raftd", "completions", "man")) {
            Files.createSymbolicLink(directory.resolve(name), Sources.ROOT.resolve(name));
        }
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of("bash", script.toString()));
        return Subprocess.of(command)
                .in(directory)
                .noInput()
                .mergeErrors()
                .output(script.resolveSibling("shell.out"))
                .clearEnv("JAVA_HOME", "RAFTD_JAVA_OPTS")
                .env(LiveNode.NEW)
                .env("HOME", home.toString())
                .env("TMPDIR", home.toString())
                .env("RAFTCTL_NODE_FILES", "/dev/null")
                .env("XDG_STATE_HOME", home.resolve("state").toString())
                .env("LC_ALL", "C.UTF-8")
                .env(
                        "PATH",
                        "%1$s/raftctl/bin:%1$s/raftd/bin:%2$s"
                                .formatted(directory, System.getenv("PATH")))
                .env(
                        "RAFTCTL_ENDPOINTS",
                        withFreePorts("127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003"))
                // On a busy machine, a node can need more than the default 5 s to start.
                .env("RAFTCTL_TIMEOUT", "60s")
                .start();
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "(none)";
    }

    @Override
    public void close() throws IOException {
        long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        for (var left = processes(); !left.isEmpty(); left = processes()) {
            if (System.nanoTime() - deadline > 0) {
                fail("cannot kill the processes " + left);
            }
            left.forEach(ProcessHandle::destroyForcibly);
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
        // JUnit would print a warning for each link that leads out of its temporary directory.
        try (var tree = Files.walk(home, 2)) {
            for (Path link : tree.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    private List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses().filter(this::startedHere).toList();
    }

    /**
     * Returns whether this sandbox started the process. Decides by the working directory, because a
     * detached node is no longer a descendant of this JVM.
     */
    private boolean startedHere(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(home);
        } catch (IOException exitedOrForeign) {
            return false;
        }
    }
}
