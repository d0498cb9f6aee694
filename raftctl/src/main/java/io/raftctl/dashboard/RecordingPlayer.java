package io.raftctl.dashboard;

import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import java.util.concurrent.TimeUnit;

/** Plays a recording at the pace at which it was made. */
final class RecordingPlayer extends PollSource {
    /** A pause is no longer: while it lasted, nothing was recorded. */
    private static final long LONGEST_MS = 60_000;

    private final RecordingReader recording;

    /** The time of the last look less that of the clock that the pace is kept by. */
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
    void produce(UiEventQueue to) throws InterruptedException {

        Poll seen = recording.next();
        offsetMs = seen == null ? 0 : seen.timeMs() - clockMs();
        while (seen != null) {
            long pauseMs = Math.min(LONGEST_MS, seen.timeMs() - nowMs());
            if (awaitClose(pauseMs, TimeUnit.MILLISECONDS)) {
                return;
            }
            offsetMs = seen.timeMs() - clockMs();
            to.put(new UiEvent.Looked(seen));
            seen = recording.next();
        }
        to.put(new UiEvent.Ended());
    }
}
