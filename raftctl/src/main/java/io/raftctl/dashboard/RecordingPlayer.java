package io.raftctl.dashboard;

import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Plays a recording at the pace at which it was made. */
final class RecordingPlayer implements PollSource {
    /** A pause is no longer: while it lasted, nothing was recorded. */
    private static final long LONGEST_MS = 60_000;

    private static final long END_MS = 2000;

    private final RecordingReader recording;
    private final CountDownLatch ended = new CountDownLatch(1);

    /** The time of the last look less that of the clock that the pace is kept by. */
    private volatile long offsetMs;

    private @Nullable Thread thread;

    RecordingPlayer(RecordingReader recording) {
        this.recording = recording;
    }

    @Override
    public long nowMs() {
        return clockMs() + offsetMs;
    }

    private static long clockMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void begin(UiEventQueue to) {
        Thread player = new Thread(() -> run(to), "player");
        player.setDaemon(true);
        thread = player;
        player.start();
    }

    private void run(UiEventQueue to) {
        try {
            ProbeResult seen = recording.next();
            offsetMs = seen == null ? 0 : seen.timeMs() - clockMs();
            while (seen != null) {
                long pauseMs = Math.min(LONGEST_MS, seen.timeMs() - nowMs());
                if (ended.await(pauseMs, TimeUnit.MILLISECONDS)) {
                    return;
                }
                offsetMs = seen.timeMs() - clockMs();
                to.put(new UiEvent.Looked(seen.glimpse()));
                seen = recording.next();
            }
            to.put(new UiEvent.Ended());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            to.fail(e);
        }
    }

    @Override
    public void close() {
        ended.countDown();
        Thread player = thread;
        if (player != null) {
            player.interrupt();
            try {
                player.join(END_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
