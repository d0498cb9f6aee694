package io.raftctl.dashboard.model;

/** The controls of a replay. Any thread may use them. */
public interface Playback {
    /** Pauses the replay, or resumes it. */
    void togglePause();

    /** Pauses the replay, and plays one more poll. */
    void step();

    /** Doubles or halves the speed, within limits. */
    void changeSpeed(boolean faster);

    boolean isPaused();

    /** Returns how many times faster than the original the replay runs. */
    int speed();
}
