package io.raftctl.cli.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests guard.sh, the script that stops a user's command on behalf of raftctl. The script searches
 * the environments of all processes to find the command's descendants. The script must send its
 * signals even if that search hangs, or if orders are missing or late.
 */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class GuardScriptTest {
    private static final String BLOCKING_GREP = """
            #!/bin/sh
            case "$*" in
            *environ*) while [ -e "$0" ] && ! [ -e "$0.free" ]; do sleep 0.1; done ;;
            esac
            exec /bin/grep "$@"
            """;

    private final String job = UUID.randomUUID().toString();

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"signal TERM, 143", "deadline 0 0, 137"})
    void blockedSearchHoldsBackNoSignal(String order, int status) throws Exception {
        Process guard = startGuard();
        Process command = Subprocess.of("setsid", "sleep", "300").start();
        try (PrintStream orders = new PrintStream(guard.getOutputStream(), true, UTF_8)) {
            orders.println("started " + command.pid() + " " + command.pid());
            orders.println(order);

            assertThat(command.onExit()).succeedsWithin(ProcessTree.BOUND);
            assertThat(command.exitValue()).isEqualTo(status);
            assertThat(guard.isAlive()).as("waits for a complete search").isTrue();
        } finally {
            command.destroyForcibly();
            freeSearch();
        }
        assertThat(guard.onExit()).succeedsWithin(ProcessTree.BOUND);
        assertThat(guard.exitValue()).isZero();
    }

    /** raftctl can be paused or killed before it has sent the order "started". */
    @Test
    void treeIsKilledWithoutTheIdOfTheCommand() throws Exception {
        freeSearch();
        Process guard = startGuard();
        try (PrintStream orders = new PrintStream(guard.getOutputStream(), true, UTF_8);
                ProcessTree tree = new ProcessTree(directory)) {
            start(tree);
            orders.println("deadline 0 0");
            tree.awaitEnd();
        }
        assertThat(guard.onExit()).succeedsWithin(ProcessTree.BOUND);
    }

    /** A renewal of the lock can be confirmed after the first KILL has missed some processes. */
    @Test
    void laterDeadlineDoesNotEndAKillThatHasBegun() throws Exception {
        Process guard = startGuard();
        try (PrintStream orders = new PrintStream(guard.getOutputStream(), true, UTF_8);
                ProcessTree tree = new ProcessTree(directory)) {
            Process command = start(tree);
            orders.println("started " + command.pid() + " " + command.pid());
            orders.println("deadline 0 0\ndeadline 999999999999 999999999999");
            assertThat(command.onExit()).succeedsWithin(ProcessTree.BOUND);
            assertThat(tree.running()).as("hidden by the blocked search").isNotEmpty();
            freeSearch();
            tree.awaitEnd();
        }
        assertThat(guard.onExit()).succeedsWithin(ProcessTree.BOUND);
    }

    @Test
    void reportedOrphanIsStoppedAfterTheParentHasDied() throws Exception {
        freeSearch();
        Process guard = startGuard();
        Process orphan = Subprocess.of("setsid", "sleep", "300").start();
        try {
            try (PrintStream orders = new PrintStream(guard.getOutputStream(), true, UTF_8)) {
                orders.println("adopted " + orphan.pid());
            }
            assertThat(orphan.onExit()).succeedsWithin(ProcessTree.BOUND);
        } finally {
            orphan.destroyForcibly();
        }
        assertThat(guard.onExit()).succeedsWithin(ProcessTree.BOUND);
    }

    private Process start(ProcessTree tree) {
        Process command = Subprocess.of("setsid")
                .with(tree.command("trap '' TERM"))
                .env("RAFTCTL_JOB", job)
                .start();
        tree.awaitStart();
        return command;
    }

    private void freeSearch() throws IOException {
        Files.createFile(directory.resolve("grep.free"));
    }

    private Process startGuard() throws IOException {
        Path grep = Files.writeString(directory.resolve("grep"), BLOCKING_GREP);
        assertThat(grep.toFile().setExecutable(true)).isTrue();
        Path script = directory.resolve("guard.sh");
        try (InputStream text = GuardProcess.class.getResourceAsStream("guard.sh")) {
            Files.copy(requireNonNull(text), script);
        }
        return Subprocess.of("setsid", "sh", script.toString(), job, "60000")
                .env("PATH", directory + ":/usr/bin:/bin")
                .errors(Redirect.DISCARD)
                .start();
    }
}
