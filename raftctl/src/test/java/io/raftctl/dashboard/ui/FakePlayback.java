package io.raftctl.dashboard.ui;

import io.raftctl.dashboard.model.Playback;

/** A {@link Playback} for dashboard tests. It remembers its controls and plays nothing. */
final class FakePlayback implements Playback {
    int steps;
    private boolean paused;
    private int speed = 1;

    @Override
    public void togglePause() {
        paused = !paused;
    }

    @Override
    public void step() {
        steps++;
    }

    @Override
    public void changeSpeed(boolean faster) {
        speed = faster ? speed * 2 : speed / 2;
    }

    @Override
    public boolean isPaused() {
        return paused;
    }

    @Override
    public int speed() {
        return speed;
    }
}
