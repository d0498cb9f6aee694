package io.raftctl.house;

import io.raftd.testing.Ended;
import io.raftd.testing.Running;
import io.raftd.testing.Subprocess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A temporary copy of the repository layout and a fake machine, for tests of the launcher scripts.
 *
 * <p>The launchers are copies of the real scripts. They see only the tools, JVMs and locales in the
 * fake machine's directories {@code bin}, {@code jvm} and {@code locale}. Each test supplies shell
 * scripts that stand in for Java and Maven.
 */
final class Checkout {
    final Path root;
    private final Path machine;
    private final Map<String, String> environment = new HashMap<>();

    Checkout(Path machine) throws IOException {
        this.machine = machine;
        root = machine.resolve("check out");
        for (var file : List.of(
                "pom.xml",
                "common/bin/launch.sh",
                "common/bin/train.sh",
                "common/bin/detach.sh",
                "common/bin/cache",
                "raftd/bin/raftd",
                "raftctl/bin/raftctl",
                "raftctl/src/build/publish")) {
            var copy = root.resolve(file);
            Files.createDirectories(copy.resolve("..").normalize());
            Files.copy(Sources.ROOT.resolve(file), copy);
        }
        var launch = root.resolve("common/bin/launch.sh");
        Files.writeString(
                launch,
                Files.readString(launch)
                        .replace("/usr/lib/jvm", machine + "/jvm")
                        .replace("/proc/meminfo", machine + "/meminfo")
                        .replace("/proc/self/cgroup", machine + "/cgroup")
                        .replace("/sys/fs/cgroup", machine + "/cgroups")
                        .replace("/var/cache", machine + "/cache")
                        .replace("/usr/lib/locale", machine + "/locale"));
        having("ln", "mkdir", "readlink", "rm", "sleep", "tee");
        environment.put("PATH", machine.resolve("bin").toString());
    }

    /** Puts tools of the real machine on the PATH. */
    Checkout having(String... tools) throws IOException {
        for (var tool : tools) {
            script(machine.resolve("bin").resolve(tool), "exec " + tool(tool) + " \"$@\"");
        }
        return this;
    }

    /** Makes the scripts find no /proc, as on macOS. */
    Checkout withoutProc() throws IOException {
        for (var file : List.of(
                "common/bin/launch.sh", "raftctl/bin/raftctl", "raftctl/src/build/publish")) {
            var script = root.resolve(file);
            Files.writeString(script, Files.readString(script).replace("/proc/", "/no-proc/"));
        }
        return this;
    }

    Checkout with(String variable, Object value) {
        environment.put(variable, value.toString());
        return this;
    }

    /** Installs a fake JDK in {@code home}. Its {@code bin/java} runs {@code script}. */
    Path java(String home, String version, String script) throws IOException {
        var directory = machine.resolve(home);
        script(directory.resolve("bin/java"), script);
        script(directory.resolve("bin/javac"), "exit 1");
        Files.writeString(
                directory.resolve("release"),
                "IMPLEMENTOR=\"N\"\nJAVA_VERSION=\"" + version + "\"\n");
        return directory;
    }

    /**
     * Creates a named pipe. A script that reads from the pipe will block until the test writes to
     * the pipe.
     */
    Path gate() {
        var gate = machine.resolve("gate");
        Subprocess.of("mkfifo", gate.toString()).succeed();
        return gate;
    }

    void maven(String script) throws IOException {
        tool("mvn", script);
    }

    /** Puts a script on the PATH. */
    void tool(String name, String script) throws IOException {
        script(machine.resolve("bin").resolve(name), script);
    }

    /** Creates the files that a successful build would produce. */
    void built() throws IOException {
        for (var program : List.of("raftctl", "raftd")) {
            var lib = Files.createDirectories(root.resolve("raftctl/target/run/0123/lib"));
            Files.createFile(lib.resolve(program + "-0.1.0.jar"));
            Files.writeString(lib.resolve(program + ".jars"), program + "-0.1.0.jar other.jar\n");
        }
        Files.createSymbolicLink(root.resolve("raftctl/target/stage"), Path.of("run/0123"));
    }

    /** Starts {@code program} with {@code directory} as its working directory. */
    Running start(Path directory, Path program, String... arguments) {
        return Subprocess.of(program.toString())
                .with(arguments)
                .in(directory)
                .clearEnv()
                .env("RAFTCTL_NODE_FILES", "/dev/null")
                .env("RAFTCTL_CONFIG", "/dev/null")
                .env(environment)
                .noInput()
                .within(Duration.ofMinutes(1))
                .capture(machine, "program");
    }

    Running start(String program, String... arguments) {
        return start(root, root.resolve(program), arguments);
    }

    Ended run(String program, String... arguments) {
        return start(program, arguments).outcome();
    }

    private static void script(Path file, String body) throws IOException {
        Files.createDirectories(file.resolve("..").normalize());
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static Path tool(String name) {
        return List.of("/usr/bin", "/bin").stream()
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is not installed"));
    }
}
