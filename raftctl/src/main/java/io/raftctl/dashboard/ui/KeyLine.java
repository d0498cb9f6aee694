package io.raftctl.dashboard.ui;

import io.raftctl.dashboard.canvas.Canvas;

/** Builds the last line of the dashboard, which lists keyboard shortcuts. */
final class KeyLine {
    private static final String GENERAL = "? help  Enter open  d doctor  q quit";
    private static final String SHORTEST = "? help  q quit";
    private static final String GAP = "    ";

    private KeyLine() {}

    /**
     * Returns the shortcuts for a view that lists nodes. If {@code changes} is true, includes the
     * shortcuts that change the cluster.
     */
    static String ofNodes(Canvas canvas, boolean changes) {
        return fit(
                canvas,
                GENERAL,
                changes ? "T transfer  S snapshot  A add  R remove" : "",
                canvas.columns() >= Canvas.WIDE ? "/ filter  p pause" : "");
    }

    static String ofOneNode(Canvas canvas, boolean changes) {
        return fit(
                canvas,
                "? help  Esc back",
                "d doctor  q quit",
                changes ? "T transfer  S snapshot  R remove" : "");
    }

    static String ofLocks(Canvas canvas) {
        return fit(canvas, GENERAL, "/ filter  p pause");
    }

    static String ofHistory(Canvas canvas) {
        return fit(canvas, GENERAL, "/ filter  G newest  p pause");
    }

    /** Joins groups of shortcuts into one line. A group is left out if it does not fit. */
    private static String fit(Canvas canvas, String first, String... more) {
        StringBuilder line =
                new StringBuilder(first.length() <= canvas.columns() ? first : SHORTEST);
        for (String group : more) {
            if (!group.isEmpty()
                    && line.length() + GAP.length() + group.length() <= canvas.columns()) {
                line.append(GAP).append(group);
            }
        }
        return line.toString();
    }
}
