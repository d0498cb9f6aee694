package io.raftctl.dashboard.ui;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.view.Pane;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.StateSize;

import java.util.List;

/**
 * Draws the lines that surround every view of the dashboard: the tabs, the heading and the last
 * line. {@link HealthLine} draws the first line. If the window has few rows, the blank lines around
 * the view are left out. With even fewer rows, the tabs and the last line are left out too.
 */
final class ScreenFrame {
    /** The smallest window width that has room for a dialog for changing the cluster. */
    static final int COLUMNS = Canvas.NARROW;

    /** The smallest window height that has room for a dialog for changing the cluster. */
    static final int ROWS = 15;

    private static final int MIN_ROWS_FOR_TABS = 7;
    private static final int SHORT_ID_LENGTH = 8;

    private final Canvas canvas;
    private final DashboardState state;

    ScreenFrame(Canvas canvas, DashboardState state) {
        this.canvas = canvas;
        this.state = state;
    }

    private boolean hasTabs() {
        return canvas.rows() >= MIN_ROWS_FOR_TABS;
    }

    /** Draws the second line: the tabs, a tag such as "replay", and the cluster id if it fits. */
    void drawViews(List<Pane<?>> panes, int current, String tag) {
        if (!hasTabs()) {
            return;
        }
        boolean named = canvas.columns() >= Canvas.NORMAL;
        boolean spaced =
                named && (tag.length() <= SHORT_ID_LENGTH || canvas.columns() >= Canvas.WIDE);
        int column = current == 0 ? 0 : 1;
        for (int i = 0; i < panes.size(); i++) {
            String name = (i + 1) + (named || i == current ? " " + panes.get(i).name() : "");
            String tab = i == current ? "[" + name + "]" : name;
            canvas.put(column, 1, tab, i == current ? CellStyle.SELECTED : CellStyle.PLAIN);
            column += tab.length() + (spaced && i != current && i + 1 != current ? 2 : 1);
        }
        ClusterView known = state.answered();
        int right = canvas.columns();
        if (known != null
                && known.clusterId() != null
                && column + tag.length() + SHORT_ID_LENGTH <= right) {
            String id = known.clusterId().toString().substring(0, SHORT_ID_LENGTH);
            canvas.putRight(0, 1, id, CellStyle.FAINT);
            right -= SHORT_ID_LENGTH + 1;
        }
        canvas.part(0, 1, right, 1).putRight(column, 0, tag, CellStyle.WARNING);
    }

    /** Returns the area between the tabs and the last line. */
    Canvas body() {
        int margin = canvas.rows() >= ROWS ? 1 : 0;
        return hasTabs()
                ? canvas.part(0, 2, canvas.columns(), canvas.rows() - 3 - margin)
                : canvas.below(1);
    }

    /**
     * Draws a view's heading and returns the area below it. If the heading is empty, the heading's
     * line instead shows the size of the cluster's key-value data.
     */
    Canvas drawHeading(String heading) {
        Canvas body = body();
        if (heading.isEmpty() && canvas.rows() < ROWS) {
            return body;
        }
        StateSize size = state.polled() == null ? null : StateSize.of(state.polled());
        if (heading.isEmpty() && size != null) {
            body.putRight(0, 0, "state " + size, CellStyle.FAINT);
        }
        body.put(2, 0, heading, CellStyle.PLAIN);
        return body.below(1);
    }

    /**
     * Lists the keyboard shortcuts in the last line. In a window with very few rows, this method
     * draws nothing and leaves that line to the view.
     */
    void drawKeys(String keys) {
        if (hasTabs()) {
            drawBottom(keys, CellStyle.FAINT);
        }
    }

    /** Draws the last line, unless the window has only one row. */
    void drawBottom(String text, CellStyle style) {
        Canvas line = canvas.below(Math.max(1, canvas.rows() - 1));
        line.clear();
        line.put(0, 0, text, style);
    }
}
