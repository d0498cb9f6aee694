package io.raftctl.dashboard.view;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.LogBrowser;
import io.raftctl.dashboard.model.LogPlace;
import io.raftctl.dashboard.view.LogComparisonRow.State;
import io.raftctl.log.LeaseMaintenance;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The tab of the Log view. Its rows are only a part of the log, so it leaves the selection and the
 * filter to a {@link LogBrowser}, which reads more.
 */
public final class LogPane extends Pane<LogComparisonRow> {
    private final LogBrowser browser;

    public LogPane(LogBrowser browser) {
        super("Log", n -> Phrases.count(n, "match", "matches"), new LogsView(browser), true);
        this.browser = browser;
    }

    /** Has the browser read what the rows of {@code shown} lack, from the nodes of a cluster. */
    public void readOn(DashboardState shown, ClusterView cluster) {
        if (shown.logDenial() == null) {
            browser.readOn(highest(shown, LogOutline::commit), cluster);
        }
        update(shown);
    }

    private static long highest(DashboardState state, ToLongFunction<LogOutline> index) {
        return LogOutline.all(state).stream()
                .filter(LogOutline::isMember)
                .mapToLong(index)
                .max()
                .orElse(0);
    }

    /** Shows all entries around a place. Throws InvalidInputException if it is out of reach. */
    public void go(DashboardState state, LogPlace place) {
        long last = highest(state, LogOutline::last);
        if (place instanceof LogPlace.Index(long index) && last > 0 && index > last) {
            throw new InvalidInputException(
                    "No entry " + index, "press G for the last entry (" + last + ")");
        }
        LogPlace target = browser.canRead() ? place : recorded(state, place);
        filter("");
        browser.go(target);
    }

    private static LogPlace recorded(DashboardState state, LogPlace place) {
        List<LogComparisonRow> rows = LogComparisonRow.all(state);
        for (int i = 0; i < rows.size(); i++) {
            LogComparisonRow row = rows.get(i);
            int order = place.compare(row.entry());
            boolean knowsPrevious =
                    row.index() == 1 || i > 0 && rows.get(i - 1).index() + 1 == row.index();
            if (order >= 0 && !knowsPrevious && !place.equals(row.place(state))) {
                break;
            }
            if (order >= 0 || i == rows.size() - 1) {
                return row.place(state);
            }
        }
        throw new InvalidInputException(
                "The recording does not include that part of the log",
                "press g for its first entry");
    }

    /** Returns the first entry at which the logs differ, or null if the polls show none. */
    public static @Nullable LogPlace fork(DashboardState state) {
        return LogComparisonRow.all(state).stream()
                .filter(LogComparisonRow::isFork)
                .map(row -> row.place(state))
                .findFirst()
                .orElse(null);
    }

    /** Returns the index of the selected entry, if that is a committed write, or else null. */
    public @Nullable Long selectedWrite(DashboardState state) {
        return selected(state) instanceof LogComparisonRow row
                        && row.state() == State.COMMITTED
                        && row.entry().type().equals("command")
                        && !LeaseMaintenance.matches(row.entry().summary())
                ? row.index()
                : null;
    }

    /** Returns whether the operator waits for a search or a place, which Esc would stop. */
    public boolean isSearching() {
        return browser.isLocating() || browser.isBusy() && !filter().isEmpty();
    }

    /** Returns whether the reading has failed or was stopped, and can be resumed. */
    public boolean isStopped() {
        return browser.isStopped();
    }

    @Override
    public void filter(String text) {
        super.filter(text);
        browser.search(text);
    }

    @Override
    List<LogComparisonRow> filtered(DashboardState state) {
        return items(state);
    }

    @Override
    public void moveToStart(DashboardState state) {
        browser.goToStart();
    }

    @Override
    public void moveToEnd(DashboardState state) {
        browser.goToEnd();
    }

    /** The last row is not the newest entry while the rows after it are being read. */
    @Override
    boolean showsEnd() {
        return browser.followsAll() || browser.stretch() == null || browser.hasEnd();
    }

    @Override
    void choose(int position, @Nullable LogComparisonRow row) {
        browser.select(row == null ? null : row.index());
    }

    @Override
    boolean isFollowing() {
        return browser.selected() == null;
    }

    @Override
    int index(List<LogComparisonRow> rows) {
        Long selected = browser.selected();
        int position = 0;
        while (position < rows.size()
                && (selected == null || rows.get(position).index() < selected)) {
            position++;
        }
        return Math.min(position, rows.size() - 1);
    }

    /** The number of rows says nothing about the log, unless they are a search's matches. */
    @Override
    String describe(int rows) {
        if (filter().isEmpty()) {
            return isFollowing() ? "following" : "";
        }
        return rows == 0 ? "" : super.describe(rows);
    }
}
