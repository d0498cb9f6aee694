package io.raftctl.lab.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.raftctl.lab.playground.LocalNode.State;
import io.raftd.protocol.ErrorCode;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a local cluster's startup failures and shutdown. An idle script stands in for raftd. */
@Tag("slow")
class PlaygroundTest {
    @TempDir
    private Path dir;

    private Path daemon;
    private Playground playground;
    private LocalNode n1;

    @BeforeEach
    void startOneOfTwoNodes() throws IOException {
        daemon = Files.writeString(dir.resolve("raftd"), "#!/bin/sh\nwhile :; do sleep 0.05; done");
        Files.setPosixFilePermissions(daemon, PosixFilePermissions.fromString("rwx------"));
        Path home = Files.createDirectory(dir.resolve("p"));
        new PortLayout(FreePorts.consecutive(2)).write(home);
        playground = Playground.in(home);
        Files.createFile(playground.running());
        n1 = playground.node("n1");
        n1.start(daemon, List.of());
        await().until(() -> n1.state() == State.RUNNING);
    }

    @AfterEach
    void killNodes() {
        playground.nodes().forEach(LocalNode::kill);
    }

    @Test
    void failedUpKeepsAlreadyRunningNodes() {
        NodeLauncher.Settings settings =
                new NodeLauncher.Settings(daemon, Duration.ofMillis(10), progress -> {});
        assertThatThrownBy(() ->
                        Playground.up(playground.dir(), new RequestedLayout(2, null), settings))
                .isInstanceOfSatisfying(
                        PlaygroundException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.WAIT_TIMED_OUT));
        assertThat(n1.state()).isEqualTo(State.RUNNING);
        assertThat(playground.node("n2").state()).isEqualTo(State.STOPPED);
        assertThat(playground.running()).exists();
    }

    /**
     * The test provokes a write error by putting a directory at the lock file's path. Removing
     * write permission would have no effect when the test runs as root.
     */
    @Test
    void reportsUnwritableDirectoryInOneLine() throws IOException {
        Path home = playground.dir();
        Path lock = Files.createDirectory(home.resolve("lock"));
        NodeLauncher.Settings settings =
                new NodeLauncher.Settings(daemon, Duration.ofMillis(10), progress -> {});
        assertThatThrownBy(() -> Playground.up(home, new RequestedLayout(2, null), settings))
                .isInstanceOf(PlaygroundException.class)
                .hasMessage("cannot write to " + home + ": " + lock + ": Is a directory");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readingDataPostponesOnlyTheDefaultDeadline(boolean extensible) throws IOException {
        Duration timeout = Duration.ofMillis(300);
        var settings = new NodeLauncher.Settings(
                daemon, timeout, extensible, progress -> {}, Map.of(), Set.of());
        Process reader = Subprocess.of("cat").output(Redirect.DISCARD).start();
        try (OutputStream data = reader.getOutputStream()) {
            StartDeadline deadline = new StartDeadline(settings, Map.of(n1, reader));
            await().until(deadline::isOver);
            data.write(new byte[3 << 20]);
            assertThat(deadline.isOver()).isEqualTo(!extensible);
            assertThat(deadline.await(() -> false)).isFalse();
        }
    }

    @Test
    void reportsFailedCleanupInOneLine() throws IOException {
        n1.kill();
        Files.delete(playground.running());
        Files.createDirectories(playground.running().resolve("obstacle"));
        NodeLauncher.Settings settings =
                new NodeLauncher.Settings(daemon, Duration.ofMillis(10), progress -> {});
        assertThatThrownBy(() -> NodeLauncher.start(playground, List.of(n1), settings, null))
                .isInstanceOf(PlaygroundException.class)
                .hasMessage("cannot delete " + playground.running() + ": Directory not empty");
    }

    @Test
    void discardWorksAfterAnInterruptAndCanKeepTheDirectory() {
        Thread.currentThread().interrupt();
        Playground.discard(playground.dir(), true);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(n1.state()).isEqualTo(State.STOPPED);
        assertThat(playground.dir()).isEmptyDirectory();
    }

    @Test
    void stoppingLastNodeMarksPlaygroundDown() {
        assertThat(playground.down(List.of(playground.node("n2")))).isFalse();
        assertThat(playground.running()).exists();
        assertThat(playground.down(List.of(n1))).isTrue();
        assertThat(playground.running()).doesNotExist();
    }
}
