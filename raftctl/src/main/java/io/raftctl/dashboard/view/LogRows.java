package io.raftctl.dashboard.view;

import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.LogBrowser;
import io.raftctl.dashboard.model.LogRun;
import io.raftctl.dashboard.model.LogStretch;
import io.raftctl.dashboard.model.TextFilter;
import io.raftctl.dashboard.view.LogComparisonRow.State;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Joins the two sources of the Log view's rows. A poll has the newest entries of every node, which
 * can be compared. The {@link LogBrowser} has the committed entries around the selection.
 */
final class LogRows {
    private LogRows() {}

    /** Returns the rows that match the search, oldest first. */
    static List<LogComparisonRow> of(DashboardState state, LogBrowser browser) {
        NavigableMap<Long, LogComparisonRow> polled = new TreeMap<>();
        LogComparisonRow.all(state).forEach(row -> polled.put(row.index(), row));
        LogStretch stretch = browser.stretch();
        NavigableMap<Long, LogComparisonRow> rows = new TreeMap<>(
                stretch == null ? polled : adjoining(polled, stretch, browser.hasEnd()));
        TextFilter filter = new TextFilter(browser.search());
        rows.values().removeIf(row -> !filter.matches(row.text()));
        if (stretch != null) {
            // Only a comparison tells that an entry is a "conflict", so the browser can't find it.
            rows.subMap(stretch.from(), stretch.to() + 1).values().removeIf(row -> !row.isFork());
            List<LogOutline> logs = LogOutline.all(state);
            List<LogFork> forks = LogFork.all(logs);
            for (LogRun run : stretch.runs()) {
                LogComparisonRow compared = polled.get(run.lastIndex());
                rows.put(
                        run.lastIndex(),
                        compared == null
                                ? LogComparisonRow.committed(run, logs, forks)
                                : compared.isFork()
                                        ? compared
                                        : new LogComparisonRow(
                                                run, State.COMMITTED, compared.cells()));
            }
        }
        return folded(rows.values());
    }

    /** Leaves out the polled rows that unread committed entries separate from the stretch. */
    private static NavigableMap<Long, LogComparisonRow> adjoining(
            NavigableMap<Long, LogComparisonRow> polled, LogStretch stretch, boolean hasEnd) {
        long from = stretch.from();
        while (polled.containsKey(from - 1)) {
            from--;
        }
        long to = stretch.to();
        while (polled.containsKey(to + 1)) {
            to++;
        }
        return polled.subMap(from - 1, false, hasEnd ? Long.MAX_VALUE : to, true);
    }

    /** Makes one row of each run of committed renewals and expiry checks. */
    private static List<LogComparisonRow> folded(Iterable<LogComparisonRow> rows) {
        List<LogComparisonRow> folded = new ArrayList<>();
        for (LogComparisonRow row : rows) {
            boolean continues = !folded.isEmpty()
                    && folded.getLast().state() == State.COMMITTED
                    && row.state() == State.COMMITTED
                    && row.run().continues(folded.getLast().run());
            folded.add(
                    continues
                            ? new LogComparisonRow(
                                    row.run().after(folded.removeLast().run()),
                                    row.state(),
                                    row.cells())
                            : row);
        }
        return folded;
    }
}
