package io.raftctl.dashboard;

import io.raftctl.dashboard.model.Playback;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;

import java.util.concurrent.TimeUnit;

/**
 * Replays a dashboard recording: feeds its polls to the dashboard at their original pace, faster,
 * or one at a time.
 */
final class RecordingPlayer extends PollSource implements Playback {
    /** A longer gap in the recording is shortened to this, because it has nothing to show. */
    private static final long MAX_GAP_MS = 60_000;

    private static final int MAX_SPEED = 64;

    private final RecordingReader recording;

    /** The time in the recording when {@link #clockMs} read {@link #markedMs}. */
    private long positionMs;

    private long markedMs = clockMs();
    private int speed = 1;
    private boolean paused;
    private boolean ended;
    private int steps;

    RecordingPlayer(RecordingReader recording) {
        this.recording = recording;
    }

    @Override
    synchronized long nowMs() {
        return paused || ended ? positionMs : positionMs + (clockMs() - markedMs) * speed;
    }

    private static long clockMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private synchronized void seek(long timeMs) {
        positionMs = timeMs;
        markedMs = clockMs();
        notifyAll();
    }

    @Override
    public synchronized void togglePause() {
        seek(nowMs());
        paused = !paused;
    }

    @Override
    public synchronized void step() {
        seek(nowMs());
        paused = true;
        steps++;
    }

    @Override
    public synchronized void changeSpeed(boolean faster) {
        seek(nowMs());
        speed = faster ? Math.min(MAX_SPEED, speed * 2) : Math.max(1, speed / 2);
    }

    @Override
    public synchronized boolean isPaused() {
        return paused;
    }

    @Override
    public synchronized int speed() {
        return speed;
    }

    @Override
    void produce(UiEventQueue queue) throws InterruptedException {
        Poll poll = recording.next();
        seek(poll == null ? 0 : poll.timeMs());
        while (poll != null) {
            awaitTurn(poll.timeMs());
            queue.put(new UiEvent.Polled(poll));
            poll = recording.next();
        }
        synchronized (this) {
            ended = true;
        }
        queue.put(new UiEvent.Ended());
    }

    /** Waits until the poll of this time is due. Closing the source interrupts the wait. */
    private synchronized void awaitTurn(long timeMs) throws InterruptedException {
        long dueMs = Math.min(timeMs, nowMs() + MAX_GAP_MS);
        while (steps == 0 && (paused || nowMs() < dueMs)) {
            wait(paused ? 0 : Math.max(1, (dueMs - nowMs()) / speed));
        }
        steps = Math.max(0, steps - 1);
        seek(timeMs);
    }
}
