package io.raftctl.dashboard.model;

import org.jspecify.annotations.Nullable;

/**
 * The display settings of a dashboard.
 *
 * @param readonly whether actions that change the cluster are disabled
 * @param ascii whether to draw only ASCII characters
 * @param color whether to use colours in addition to words and glyphs
 * @param playback the controls of the replay, or null if the cluster is live
 * @param refreshMs the poll interval
 * @param context the user's name for the cluster, or null if it has none
 */
public record DashboardOptions(
        boolean readonly,
        boolean ascii,
        boolean color,
        @Nullable Playback playback,
        long refreshMs,
        @Nullable Context context) {
    /** The name of a context, and whether the user has marked it as production. */
    public record Context(String name, boolean production) {}

    public DashboardOptions in(@Nullable Context other) {
        return new DashboardOptions(readonly, ascii, color, playback, refreshMs, other);
    }

    public boolean replayed() {
        return playback != null;
    }

    /** Returns true if the keyboard shortcuts that change the cluster are enabled. */
    public boolean mayChange() {
        return !readonly && !replayed();
    }
}
