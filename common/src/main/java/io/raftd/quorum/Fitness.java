package io.raftd.quorum;

/** Whether a member can be counted on, or else the first reason why not. */
public enum Fitness {
    FIT("works"),
    DIVERGED("has diverged"),
    DISK_STALLED("has a stalled disk"),
    /** The leader also sees a member like this if its repair of lost files is stuck. */
    DISK_FULL("has a full or unusable disk"),
    SILENT("is not answering the leader"),
    REBUILDING("is rebuilding its log"),
    /** It answers the leader, but stores nothing of what it lacks. */
    STALLED("is not storing new entries"),
    LAGGING("has not caught up"),
    /** It stores new entries, but could not start again. */
    FILES_LOST("has lost files"),
    DIRECTORY_LOST("has lost its data directory");

    /** Follows the member's name in a sentence. */
    public final String phrase;

    Fitness(String phrase) {
        this.phrase = phrase;
    }
}
