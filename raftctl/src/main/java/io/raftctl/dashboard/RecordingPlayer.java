package io.raftctl.dashboard;

import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;

import java.util.concurrent.TimeUnit;

/** Feeds the polls of a recording to the dashboard at their original pace. */
final class RecordingPlayer extends PollSource {
    /**
     * The longest pause between two replayed polls. Longer gaps have nothing to show and are
     * shortened.
     */
    private static final long MAX_PAUSE_MS = 60_000;

    private final RecordingReader recording;

    /**
     * The latest poll's recorded time, minus the value of {@link #clockMs} when it was replayed.
     */
    private volatile long offsetMs;

    RecordingPlayer(RecordingReader recording) {
        this.recording = recording;
    }

    @Override
    long nowMs() {
        return clockMs() + offsetMs;
    }

    private static long clockMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    void produce(UiEventQueue queue) throws InterruptedException {

        Poll poll = recording.next();
        offsetMs = poll == null ? 0 : poll.timeMs() - clockMs();
        while (poll != null) {
            long pauseMs = Math.min(MAX_PAUSE_MS, poll.timeMs() - nowMs());
            if (awaitClose(pauseMs, TimeUnit.MILLISECONDS)) {
                return;
            }
            offsetMs = poll.timeMs() - clockMs();
            queue.put(new UiEvent.Polled(poll));
            poll = recording.next();
        }
        queue.put(new UiEvent.Ended());
    }
}
