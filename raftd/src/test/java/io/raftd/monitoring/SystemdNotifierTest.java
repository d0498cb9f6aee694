package io.raftd.monitoring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests which notifications a node sends to systemd in each phase of the node's life. */
class SystemdNotifierTest {
    private static final NodeSample FOLLOWER = SampledNodes.follower(true);
    private static final String STATUS = "STATUS=follower, term 4, lag 17, leader n2";

    private final String name = "@raftd-test-" + UUID.randomUUID();
    private final AtomicLong bytesRead = new AtomicLong();
    private final SystemdNotifier notifier =
            new SystemdNotifier(new NotifySocket(name), 1, bytesRead::get, Runnable::run);

    @Test
    void startTimeoutIsExtendedOnlyWhileTheNodeReads() throws IOException {
        try (var systemd = new SystemdStandIn(name)) {
            for (int mib = 1; mib <= 2; mib++) {
                bytesRead.addAndGet(1 << 20);
                notifier.report();
                notifier.report();
                assertThat(systemd.take())
                        .containsExactly(
                                "EXTEND_TIMEOUT_USEC=90000000",
                                "STATUS=starting: read " + mib + " MiB of snapshot and log");
            }
        }
    }

    @Test
    void blockedLoopDoesNotFeedTheWatchdog() throws IOException {
        List<Runnable> queued = new ArrayList<>();
        AtomicReference<Executor> loop = new AtomicReference<>(Runnable::run);
        try (var systemd = new SystemdStandIn(name)) {
            notifier.started(new NodeSampler(
                    task -> requireNonNull(loop.get()).execute(task), () -> FOLLOWER));
            notifier.report();
            assertThat(systemd.take())
                    .containsExactly("READY=1", "WATCHDOG=1", STATUS, "WATCHDOG=1");

            loop.set(queued::add);
            notifier.report();
            assertThat(systemd.take()).containsExactly("STATUS=the event loop is blocked");

            loop.set(Runnable::run);
            queued.forEach(Runnable::run);
            notifier.report();
            assertThat(systemd.take()).containsExactly("WATCHDOG=1", STATUS);
        }
    }

    @Test
    void readinessIsRepeatedUntilItIsSent() throws IOException {
        notifier.started(new NodeSampler(Runnable::run, () -> FOLLOWER));
        try (var systemd = new SystemdStandIn(name)) {
            notifier.report();
            notifier.stopping();
            assertThat(systemd.take()).containsSubsequence("READY=1", "STOPPING=1");
        }
    }

    @Test
    void watchdogOfAnotherProcessOrWithoutTimeoutIsIgnored() {
        assertThat(SystemdNotifier.feedInterval(Map.of("WATCHDOG_USEC", "60000000")))
                .isEqualTo(6_000_000_000L);
        assertThat(SystemdNotifier.feedInterval(
                        Map.of("WATCHDOG_USEC", "60000000", "WATCHDOG_PID", "0")))
                .isZero();
        assertThat(SystemdNotifier.feedInterval(Map.of("WATCHDOG_USEC", "soon")))
                .isZero();
    }
}
