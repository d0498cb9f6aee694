package io.raftctl.dashboard.model;

/**
 * The display settings of a dashboard.
 *
 * @param readonly whether actions that change the cluster are disabled
 * @param ascii whether to draw only ASCII characters
 * @param color whether to use colours in addition to words and glyphs
 * @param replayed whether the dashboard shows a recording. Actions are disabled during a replay.
 * @param refreshMs the poll interval
 */
public record DashboardOptions(
        boolean readonly, boolean ascii, boolean color, boolean replayed, long refreshMs) {
    /** Returns true if the keyboard shortcuts that change the cluster are enabled. */
    public boolean mayChange() {
        return !readonly && !replayed;
    }
}
