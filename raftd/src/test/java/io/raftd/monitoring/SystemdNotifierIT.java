package io.raftd.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.cluster.TestHost;
import io.raftd.fixture.DaemonProcess;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the notifications that real raftd processes send to systemd. */
class SystemdNotifierIT {
    @TempDir
    Path directory;

    private final int port;

    SystemdNotifierIT() throws IOException {
        port = FreePorts.one();
    }

    private String socket() {
        return directory.resolve("notify").toString();
    }

    private DaemonProcess start(String variable, String seeds) {
        return new DaemonProcess(
                directory,
                "n1",
                List.of("env", "NOTIFY_SOCKET=" + socket(), variable),
                "--id=n1",
                "--listen=127.0.0.1:" + port,
                "--data=" + directory.resolve("n1"),
                "--election-timeout=200ms",
                "--bootstrap=n1=127.0.0.1:" + port + seeds);
    }

    @Test
    void nodeWithoutQuorumIsReadyAndFeedsTheWatchdog() throws IOException {
        try (var systemd = new SystemdStandIn(socket());
                var node = start("WATCHDOG_USEC=1000000", ",n2=127.0.0.1:" + FreePorts.one())) {
            assertThat(systemd.takeUntil("READY=1"))
                    .anyMatch(line -> line.matches("STATUS=forming: .*n2.*"));
            assertThat(FreePorts.isFree(port)).as(node.err()).isFalse();
            assertThat(systemd.takeUntil("WATCHDOG=1")).doesNotContain("READY=1");
        }
    }

    @Test
    void restartExtendsTheTimeoutAndThenShowsTheRole() throws Exception {
        try (var systemd = new SystemdStandIn(socket())) {
            try (var node = start("WATCHDOG_USEC=", "")) {
                assertThat(systemd.takeUntil("STATUS=leader, term 1, lag 0, leader n1"))
                        .doesNotContain("WATCHDOG=1");
                assertThat(node.stop()).isZero();
            }
            systemd.take();
            // The node replays its short log quickly. A short watchdog timeout makes the node
            // report often enough that a report is sent during the replay.
            try (var node = start("WATCHDOG_USEC=100000", "")) {
                assertThat(systemd.takeUntil("STATUS=leader, term 2, lag 0, leader n1"))
                        .as(node.err())
                        .containsSubsequence("EXTEND_TIMEOUT_USEC=90000000", "READY=1");
            }
        }
    }

    @Test
    void nodeWithoutNativeLibraryRunsSystemdNotify() throws IOException {
        TestHost.needs("systemd-notify", "--version");
        try (var systemd = new SystemdStandIn(socket());
                var node = start("JAVA_TOOL_OPTIONS=-Dio.netty.transport.noNative=true", "")) {
            assertThat(systemd.takeUntil("STATUS=leader.*")).contains("READY=1");
            node.awaitLog("with nio");
        }
    }
}
