package io.raftctl.lab.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.process.Host;
import io.raftctl.lab.playground.LocalNode.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a node of a local cluster is started, found and stopped. A shell script stands in for
 * raftd.
 */
@Tag("slow")
class LocalNodeTest {
    /** A script that reports readiness by creating a file, and then waits for SIGTERM. */
    private static final String RUNS_UNTIL_SIGTERM = """
            trap 'echo bye; exit 0' TERM
            echo hello
            : >"$READY"
            while :; do sleep 0.05; done""";

    @TempDir
    private Path dir;

    private LocalNode node;

    @BeforeEach
    void node() throws IOException {
        node = new LocalNode("n1", 17001, dir.toRealPath().resolve("n1"), 1);
    }

    @AfterEach
    void killNode() {
        node.kill();
    }

    private Process start(String script) throws IOException {
        Path daemon = Files.writeString(
                dir.resolve("raftd"), "#!/bin/sh\nREADY=" + node.dir() + "/ready\n" + script);
        Files.setPosixFilePermissions(daemon, PosixFilePermissions.fromString("rwx------"));
        return node.start(daemon, List.of("--bootstrap", "n1=127.0.0.1:17001"));
    }

    @Test
    void findsProcessByDataDirectory() throws IOException {
        assertThat(node.state()).isEqualTo(State.STOPPED);
        Process process = start(RUNS_UNTIL_SIGTERM);
        await().until(node::isReady);
        assertThat(node.pid()).isEqualTo(process.pid());
        assertThat(node.state()).isEqualTo(State.RUNNING);
        LocalNode other = new LocalNode("n2", 17002, node.dir().resolveSibling("n2"), 1);
        assertThat(other.pid()).isNull();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void findsProcessWhileItExecutesAnotherProgram() throws IOException {
        Process process = start("exec \"$0\" \"$@\"");
        try {
            for (int look = 0; look < 100; look++) {
                assertThat(node.pid()).isEqualTo(process.pid());
            }
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void stopAllowsGracefulExit() throws IOException {
        start(RUNS_UNTIL_SIGTERM);
        await().until(node::isReady);
        assertThat(node.stop()).isTrue();
        assertThat(node.state()).isEqualTo(State.STOPPED);
        assertThat(node.logFile()).hasContent("hello\nbye");
        assertThat(node.stop()).isFalse();
    }

    @Test
    void stopsPausedNode() throws IOException {
        Process process = start(RUNS_UNTIL_SIGTERM);
        await().until(node::isReady);
        Host.LOCAL.signal("STOP", process.pid());
        await().until(() -> node.state() == State.PAUSED);
        assertThat(node.stop()).isTrue();
        assertThat(node.logFile()).hasContent("hello\nbye");
    }

    @Test
    void killSkipsGracefulExit() throws IOException {
        start(RUNS_UNTIL_SIGTERM);
        await().until(node::isReady);
        assertThat(node.kill()).isTrue();
        assertThat(node.state()).isEqualTo(State.STOPPED);
        assertThat(node.logFile()).hasContent("hello");
        assertThat(node.kill()).isFalse();
    }

    @Test
    void startupFailureQuotesLog() throws Exception {
        Process process = start("echo one; echo 'the directory is in use' >&2; exit 64");
        process.waitFor();
        PlaygroundException failure = node.failed(process);
        assertThat(failure).hasMessage("n1 exited with code 64 while starting");
        assertThat(failure.details()).containsExactly("one", "the directory is in use");
    }

    @Test
    void rotatesLogAtSizeLimit() throws IOException {
        int cap = 4 << 20;
        Files.createDirectories(node.dir());
        Files.write(node.logFile(), new byte[cap - 5]);
        start("echo the last; echo the first");
        await().until(() ->
                Host.LOCAL.processesWith("raftd.log", node.logFile().toString()).isEmpty());
        assertThat(node.logFile()).hasContent("the first");
        assertThat(node.logFile().resolveSibling("raftd.log.1")).hasSize(cap - 5 + 9);
    }

    @Test
    void ignoresReadyFileOfEarlierRun() throws IOException {
        Files.createDirectories(node.dir());
        Files.writeString(node.dir().resolve("ready"), "old");
        start("exec sleep 60");
        assertThat(node.isReady()).isFalse();
    }
}
