package io.raftctl.dashboard.ui;

import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;

/** Builds the last line of the dashboard, which lists the keys that are of use in the view. */
final class KeyLine {
    private static final String GAP = "  ";

    private final int columns;
    private Spans line = Spans.EMPTY;

    KeyLine(int columns) {
        this.columns = columns;
    }

    /** Adds a group of hints such as "q quit", unless the group does not fit. */
    KeyLine add(String... hints) {
        Spans longer = line;
        for (String hint : hints) {
            int space = hint.indexOf(' ');
            longer = longer.add(longer.parts().isEmpty() ? "" : GAP, CellStyle.PLAIN)
                    .add(hint.substring(0, space), CellStyle.STRONG)
                    .add(hint.substring(space), CellStyle.FAINT);
        }
        line = longer.text().length() <= columns ? longer : line;
        return this;
    }

    KeyLine addIf(boolean wanted, String... hints) {
        return wanted ? add(hints) : this;
    }

    Spans line() {
        return line;
    }
}
