package io.raftctl.dashboard;

import io.raftctl.cli.Globals;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Looks at a running cluster, time and again, whatever becomes of it. */
final class Poller extends PollSource {

    private final Globals globals;
    private final Duration refresh;
    private final @Nullable RecordingWriter recorder;

    /** Looks begin {@code refresh} apart, or as soon as the one before is over. */
    Poller(Globals globals, Duration refresh, @Nullable RecordingWriter recorder) {
        this.globals = globals;
        this.refresh = refresh;
        this.recorder = recorder;
    }

    @Override
    long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    void produce(UiEventQueue to) throws InterruptedException {
        try (DashboardProbe observer = new DashboardProbe(globals)) {
            long next = System.nanoTime();
            do {
                Poll seen = observer.look();
                if (recorder != null) {
                    recorder.add(seen);
                }
                to.put(new UiEvent.Looked(seen));
                next = Math.max(next + refresh.toNanos(), System.nanoTime());
            } while (!awaitClose(next - System.nanoTime(), TimeUnit.NANOSECONDS));
        }
    }
}
