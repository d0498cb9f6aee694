package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.model.LogBrowser;
import io.raftctl.dashboard.model.LogStretch;

import org.jspecify.annotations.Nullable;

/** The words below the Log view's entries that say how much of the log the rows stand for. */
record LogNotice(String text, CellStyle style) {
    /** Returns null if there is nothing to say. */
    static @Nullable LogNotice of(LogBrowser browser, ViewInput<LogComparisonRow> input) {
        boolean searches = !browser.search().isEmpty();
        if (!browser.canRead()) {
            return searches
                    ? warning((input.items().isEmpty() ? "No match in" : "Searched only")
                            + " the entries recorded up to this point in the replay")
                    : null;
        }
        if (browser.error() != null) {
            return warning("Cannot read the rest of the log: " + browser.error());
        }
        if (browser.isLocating()) {
            return plain("Searching for that time...");
        }
        LogStretch stretch = browser.stretch();
        if (stretch == null) {
            return null;
        }
        if (searches) {
            return ofSearch(browser, stretch, input.items().isEmpty());
        }
        if (browser.isBusy() && stretch.length() == 0) {
            return plain("Reading...");
        }
        return input.selected() <= 0 && browser.hasStart() && stretch.from() > 1
                ? warning("No reachable node retains entries before " + stretch.from())
                : null;
    }

    private static LogNotice ofSearch(LogBrowser browser, LogStretch stretch, boolean isEmpty) {
        String entries = stretch.length() == 0
                ? "no entries"
                : "entries " + stretch.from() + " to " + stretch.to();
        if (browser.isBusy()) {
            return plain("Searching, " + browser.percentRead() + "% read: " + entries);
        }
        if (browser.isStopped()) {
            return warning("Stopped at " + browser.percentRead() + "%: searched " + entries);
        }
        String result = (isEmpty ? "No match in " : "Searched ") + entries;
        if (!browser.hasStart()) {
            result += "; scroll up for more";
        } else if (stretch.from() > 1) {
            result += "; older ones are gone";
        }
        return stretch.hasUnknownLeases()
                ? warning(result + "; key expirations may be missing")
                : plain(result);
    }

    private static LogNotice plain(String text) {
        return new LogNotice(text, CellStyle.PLAIN);
    }

    private static LogNotice warning(String text) {
        return new LogNotice(text, CellStyle.WARNING);
    }
}
