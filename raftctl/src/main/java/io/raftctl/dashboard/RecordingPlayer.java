package io.raftctl.dashboard;

import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;

import java.util.concurrent.TimeUnit;

/**
 * Replays a dashboard recording. A recording is a series of polls, and each poll holds the state of
 * the cluster at one moment. This class feeds the polls to the dashboard at their original pace.
 */
final class RecordingPlayer extends PollSource {
    /**
     * The longest pause between two replayed polls. A longer gap in the recording is shortened to
     * this length, because the gap contains nothing to show.
     */
    private static final long MAX_PAUSE_MS = 60_000;

    private final RecordingReader recording;

    /**
     * The offset that converts a reading of {@link #clockMs} to the time in the recording. It is
     * recomputed whenever a poll is replayed.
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
