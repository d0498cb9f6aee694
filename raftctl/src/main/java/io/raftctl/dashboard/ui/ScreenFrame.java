package io.raftctl.dashboard.ui;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.view.Pane;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the lines that surround every view of the dashboard: the tabs, a message and the last line.
 * {@link HealthLine} draws the first line. A window with very few rows has only that.
 */
final class ScreenFrame {
    /** The smallest window width that has space for a dialog for changing the cluster. */
    static final int COLUMNS = Canvas.NARROW;

    /** The smallest window height that has space for a dialog for changing the cluster. */
    static final int ROWS = 15;

    private static final int MIN_ROWS_FOR_TABS = 7;
    private static final int SHORT_ID_LENGTH = 8;

    /** With these, all names fit in 80 columns. */
    private static final Map<String, String> SHORT_NAMES = Map.of(
            "Overview",
            "Over",
            "Elections",
            "Elect",
            "Network",
            "Net",
            "Events",
            "Event",
            "Clients",
            "Client",
            "Snapshots",
            "Snap");

    private final Canvas canvas;
    private final DashboardState state;
    private final String message;

    /** What a click on a tab selects. */
    record Tab(int index) {}

    /** The ways to write the tabs, the widest first. */
    private enum TabForm {
        WIDE,
        NORMAL,
        SHORT,
        NUMBERS;

        Spans of(int index, String name, boolean current) {
            String number = String.valueOf((index + 1) % 10);
            return current
                    ? Spans.of("[" + number + " " + name + "]", CellStyle.SELECTED)
                    : Spans.of(number, CellStyle.STRONG)
                            .add(
                                    this == NUMBERS
                                            ? ""
                                            : " "
                                                    + (this == SHORT
                                                            ? SHORT_NAMES.getOrDefault(name, name)
                                                            : name),
                                    CellStyle.FAINT);
        }

        int gap() {
            return this == WIDE ? 2 : 1;
        }
    }

    /** {@code message} is empty if there is none. */
    ScreenFrame(Canvas canvas, DashboardState state, String message) {
        this.message = message;
        this.canvas = canvas;
        this.state = state;
    }

    private boolean hasTabs() {
        return canvas.rows() >= MIN_ROWS_FOR_TABS;
    }

    /** Draws the second line: the tabs, a tag such as "replay", and the cluster id if it fits. */
    void drawViews(List<Pane<?>> panes, int current, Spans tag) {
        if (!hasTabs()) {
            return;
        }
        int space = canvas.columns() - (canvas.width(tag) == 0 ? 0 : canvas.width(tag) + 1);
        TabForm form = Stream.of(TabForm.values())
                .filter(each -> canvas.width(IntStream.range(0, panes.size())
                                        .mapToObj(
                                                i -> each.of(i, panes.get(i).name(), i == current))
                                        .reduce(Spans.EMPTY, Spans::add))
                                + each.gap() * (panes.size() - 1)
                        <= space)
                .findFirst()
                .orElse(TabForm.NUMBERS);
        int column = 0;
        for (int i = 0; i < panes.size(); i++) {
            Spans tab = form.of(i, panes.get(i).name(), i == current);
            canvas.put(column, 1, tab);
            canvas.part(column, 1, canvas.width(tab), 1).selects(new Tab(i));
            column += canvas.width(tab) + form.gap();
        }
        ClusterView known = state.answered();
        Spans right = tag;
        if (known != null
                && known.clusterId() != null
                && column + canvas.width(tag) + 1 + SHORT_ID_LENGTH <= canvas.columns()) {
            right = tag.add(
                    " " + known.clusterId().toString().substring(0, SHORT_ID_LENGTH),
                    CellStyle.FAINT);
        }
        canvas.put(Math.max(column, canvas.columns() - canvas.width(right)), 1, right);
    }

    /** Returns the area between the tabs and the lines at the bottom. */
    Canvas body() {
        return hasTabs() ? cover().below(1) : canvas.below(1);
    }

    /** Returns the area that a popup may cover. */
    Canvas cover() {
        int bottom = message.isEmpty() || !hasTabs() ? 1 : 2;
        return canvas.part(0, 1, canvas.columns(), canvas.rows() - 1 - bottom);
    }

    /**
     * Lists the keys in the last line, below the message. A window with very few rows has only the
     * message.
     */
    void drawKeys(Spans keys) {
        Spans text = Spans.of(message, CellStyle.WARNING);
        if (hasTabs()) {
            canvas.put(0, canvas.rows() - 2, text);
            drawBottom(keys);
        } else if (!message.isEmpty()) {
            drawBottom(text);
        }
    }

    /** Draws the last line, unless the window has only one row. */
    void drawBottom(Spans text) {
        Canvas line = canvas.below(Math.max(1, canvas.rows() - 1));
        line.clear();
        line.put(0, 0, text);
    }
}
