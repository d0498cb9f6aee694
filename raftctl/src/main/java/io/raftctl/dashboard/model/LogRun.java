package io.raftctl.dashboard.model;

import io.raftctl.log.LeaseMaintenance;
import io.raftctl.log.RecentEntries.Line;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Log entries that take one row: a single entry, or a run of renewals and expiry checks.
 *
 * @param last the newest of them
 */
public record LogRun(Line last, long count) {
    public LogRun(Line entry) {
        this(entry, 1);
    }

    public long firstIndex() {
        return last.index() - count + 1;
    }

    public long lastIndex() {
        return last.index();
    }

    /** Adds this to the end of a list, as part of the last run there if it continues that. */
    public void appendTo(List<LogRun> runs) {
        runs.add(!runs.isEmpty() && continues(runs.getLast()) ? after(runs.removeLast()) : this);
    }

    public boolean continues(LogRun before) {
        return before.lastIndex() + 1 == firstIndex()
                && before.last.term() == last.term()
                && LeaseMaintenance.matches(before.last.summary())
                && LeaseMaintenance.matches(last.summary());
    }

    /** Joins this to the run that it {@link #continues}. */
    public LogRun after(LogRun before) {
        return new LogRun(last, before.count + count);
    }

    /** Returns the words about an entry that a search looks through. */
    public static String text(
            long index, long term, String type, @Nullable String by, String what) {
        return index + " term " + term + " " + type + " " + (by == null ? "" : by + " ") + what;
    }
}
