package io.raftctl.dashboard.model;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.model.LogReader.Failed;
import io.raftctl.dashboard.model.LogReader.Locate;
import io.raftctl.dashboard.model.LogReader.Located;
import io.raftctl.dashboard.model.LogReader.Request;
import io.raftctl.dashboard.model.LogReader.Scan;
import io.raftctl.dashboard.model.LogReader.Scanned;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where the operator stands in the log, and what has been read around there. Scrolling and
 * searching are the same work: the browser extends one stretch of the log, a request at a time,
 * until it has enough rows on both sides of the selection. What is far away is dropped again.
 *
 * <p>Every poll has the newest entries, but without their callers, causes and expired keys. So it
 * reads those too while the operator follows them, and skips ahead if it falls behind.
 */
public final class LogBrowser {
    /** How many rows are kept ready on each side of the selection. */
    private static final int MARGIN = 100;

    private static final int MAX_RUNS = 3 * LogReader.MAX_RUNS;

    private final @Nullable LogReader reader;
    private String search = "";
    private @Nullable Long selected;
    private @Nullable LogPlace sought;
    private @Nullable LogStretch stretch;
    private long oldest = 1;
    private long committed;

    private @Nullable Request pending;
    private boolean readsBackwards;

    /** Whether more newer entries are unread than those that have only just been committed. */
    private boolean lags;

    private boolean stopped;
    private @Nullable String error;

    /** Without a reader, as in a replay, there are only the entries that the polls have. */
    public LogBrowser(@Nullable LogReader reader) {
        this.reader = reader;
    }

    /** Selects the first row from an index on. Null selects the newest row, also in future. */
    public void select(@Nullable Long index) {
        selected = index;
    }

    /** Shows only the entries that contain a text, or change a key that begins with it. */
    public void search(String text) {
        if (!text.equals(search)) {
            search = text;
            restart();
        }
    }

    /** Goes to a place, however far away it is. */
    public void go(LogPlace place) {
        restart();
        if (place instanceof LogPlace.Index(long index)) {
            selected = index;
        } else {
            sought = place;
        }
    }

    /** Selects the oldest row. A search that has come that far is not repeated. */
    public void goToStart() {
        if (!hasStart()) {
            restart();
        }
        selected = 0L;
    }

    /** Follows the newest row. A search that has come near it is not repeated. */
    public void goToEnd() {
        if (search.isEmpty() || runsAfterSelection() >= MARGIN) {
            restart();
        }
        selected = null;
    }

    /** Forgets everything about the log, because another cluster has taken over. */
    public void forget() {
        restart();
        selected = null;
        oldest = 1;
        committed = 0;
    }

    /** Stops a search until {@link #resume}, and gives up looking for a place. */
    public void stop() {
        if (sought != null) {
            restart();
        } else {
            cancel();
            stopped = true;
        }
    }

    /** Reads on after {@link #stop} or an error. */
    public void resume() {
        stopped = false;
        error = null;
    }

    private void restart() {
        cancel();
        resume();
        sought = null;
        stretch = null;
        lags = true;
    }

    private void cancel() {
        if (reader != null && pending != null) {
            reader.cancel();
        }
        pending = null;
    }

    /** Asks for what is missing, if anything, up to the commit index that the screen shows. */
    public void readOn(long commitIndex, ClusterView cluster) {
        committed = Math.max(committed, commitIndex);
        if (reader == null || committed == 0) {
            return;
        }
        if (followsAll() && stretch != null && committed - stretch.to() > MARGIN) {
            restart();
        }
        if (pending == null && !stopped) {
            pending = sought != null ? new Locate(sought) : nextScan();
            if (pending != null) {
                reader.ask(pending, cluster);
            }
        }
    }

    /** Returns whether the operator follows the newest entries, without a search. */
    public boolean followsAll() {
        return sought == null && selected == null && search.isEmpty();
    }

    /** Takes turns between the two ends, so that a busy cluster cannot hold up a search. */
    private @Nullable Scan nextScan() {
        if (stretch == null) {
            stretch = LogStretch.after(Math.min(position(), committed));
        }
        boolean older = lacksOlder();
        boolean newer = lacksNewer();
        if (!older && !newer) {
            return null;
        }
        readsBackwards = older && !(newer && readsBackwards);
        return readsBackwards
                ? new Scan(search, 1, stretch.from() - 1, true)
                : new Scan(search, stretch.to() + 1, committed, false);
    }

    /** Takes an answer, unless its request has been cancelled, even if an equal one followed. */
    @SuppressWarnings("ReferenceEquality")
    public void take(Request request, LogReader.Answer answer) {
        if (request != pending) {
            return;
        }
        pending = null;
        switch (answer) {
            case Located(long index) -> go(new LogPlace.Index(index));
            case Scanned(LogStretch more, long first) -> {
                oldest = first;
                extend(more);
            }
            case Failed(String reason) -> {
                stopped = true;
                error = reason;
            }
        }
    }

    private void extend(LogStretch more) {
        LogStretch known = Objects.requireNonNull(stretch);
        if (readsBackwards) {
            stretch = more.followedBy(known).oldest(MAX_RUNS);
            lags &= stretch.to() < committed;
        } else if (selected == null && more.runs().size() == LogReader.MAX_RUNS) {
            // The matches come faster than anyone could read them, so skip to the newest.
            restart();
        } else {
            stretch = known.followedBy(more).newest(MAX_RUNS);
            lags = stretch.to() < committed;
        }
    }

    private long position() {
        return selected == null ? Long.MAX_VALUE : selected;
    }

    private int runsAfterSelection() {
        return stretch == null ? 0 : stretch.runs().size() - stretch.runsBefore(position());
    }

    private boolean lacksOlder() {
        return stretch != null && !hasStart() && stretch.runsBefore(position()) < MARGIN;
    }

    private boolean lacksNewer() {
        return stretch != null && !hasEnd() && runsAfterSelection() < MARGIN;
    }

    /** Returns whether the log has been read from the oldest entry that the nodes have. */
    public boolean hasStart() {
        return stretch != null && stretch.from() <= oldest;
    }

    /** Returns whether the log has been read up to the commit index. */
    public boolean hasEnd() {
        return stretch != null && stretch.to() >= committed;
    }

    /** Returns whether rows are still to come, other than those of new entries. */
    public boolean isBusy() {
        return !stopped && (sought != null || lacksOlder() || lags && lacksNewer());
    }

    /** Returns how many of the entries that the nodes have were read, in percent. */
    public long percentRead() {
        long all = Math.max(1, committed - oldest + 1);
        return stretch == null ? 0 : Math.clamp(100 * stretch.length() / all, 0, 100);
    }

    public boolean canRead() {
        return reader != null;
    }

    public boolean isLocating() {
        return sought != null;
    }

    public boolean isStopped() {
        return stopped;
    }

    /** Returns why the reading has stopped, or null if nothing has failed. */
    public @Nullable String error() {
        return error;
    }

    public String search() {
        return search;
    }

    public @Nullable Long selected() {
        return selected;
    }

    /** Returns what has been read, or null if the rows are only those of the polls. */
    public @Nullable LogStretch stretch() {
        return followsAll() && stretch != null && stretch.length() == 0 ? null : stretch;
    }
}
