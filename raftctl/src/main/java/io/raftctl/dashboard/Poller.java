package io.raftctl.dashboard;

import io.raftctl.cli.Globals;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Polls a live cluster for the dashboard at a fixed interval, and optionally records each poll.
 * Polling continues when nodes fail.
 */
final class Poller extends PollSource {
    private final Globals globals;
    private final Duration refresh;
    private final @Nullable RecordingWriter recorder;

    /** Creates a poller that starts a poll every {@code refresh}. */
    Poller(Globals globals, Duration refresh, @Nullable RecordingWriter recorder) {
        this.globals = globals;
        this.refresh = refresh;
        this.recorder = recorder;
    }

    @Override
    boolean isRecorded() {
        return recorder != null;
    }

    @Override
    long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    void produce(UiEventQueue queue) throws InterruptedException {
        try (DashboardProbe probe = new DashboardProbe(globals)) {
            long next = System.nanoTime();
            do {
                Poll poll = probe.next(refresh);
                if (recorder != null) {
                    recorder.add(poll);
                }
                queue.put(new UiEvent.Polled(poll));
                next = Math.max(next + refresh.toNanos(), System.nanoTime());
            } while (!awaitClose(next - System.nanoTime(), TimeUnit.NANOSECONDS));
        }
    }
}
