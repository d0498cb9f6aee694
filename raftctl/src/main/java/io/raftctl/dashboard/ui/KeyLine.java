package io.raftctl.dashboard.ui;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.popup.ActionDialog;
import io.raftctl.dashboard.popup.Popup;
import io.raftctl.dashboard.view.LogPane;
import io.raftctl.dashboard.view.Pane;

import java.util.List;

/**
 * Builds the last line of the dashboard, which lists the keys that work in the window on top. The
 * most useful ones come first, because the others are left out if they do not fit.
 */
final class KeyLine {
    private static final String GAP = "  ";

    private final int columns;
    private final DashboardState state;
    private final boolean live;
    private final boolean changes;
    private Spans line = Spans.EMPTY;

    KeyLine(int columns, DashboardState state, DashboardOptions options) {
        this.columns = columns;
        this.state = state;
        live = !options.replayed();
        changes =
                options.mayChange() && state.polled() != null && state.polled().leader() != null;
    }

    Spans of(List<String> hints) {
        hints.forEach(this::add);
        return line;
    }

    Spans ofPopup(Popup popup) {
        popup.keys().forEach(this::add);
        return addIf(!(popup instanceof ActionDialog), "q quit").line;
    }

    Spans ofNodePage() {
        return add("? help")
                .addIf(columns >= Canvas.NARROW, "Esc back")
                .addGeneral()
                .addIf(live, "l messages", "c settings")
                .addIf(changes, "T transfer", "S snapshot", "R remove")
                .addIf(changes && columns > Canvas.NORMAL, "X replace", "I install")
                .line;
    }

    Spans ofPane(Pane<?> pane) {
        add("? help");
        if (pane instanceof LogPane log) {
            return ofLog(log);
        }
        boolean selects = pane.selected(state) != null;
        boolean members = changes && pane.listsNodes() && !pane.listsSnapshots();
        String enter = pane.listsElections() ? "steps" : pane.listsKeys() ? "open" : "details";
        return addIf(selects && columns >= Canvas.NARROW, "Enter " + enter)
                .addIf(selects && pane.isHistory(), "e log")
                .addIf(live && pane.listsKeys(), "Esc up", "r reload")
                .addIf(changes && pane.listsSnapshots(), "S snapshot", "I install", "B backup")
                .addGeneral()
                .addIf(members, "T transfer", "S snapshot", "A add", "R remove")
                .addIf(members && columns > Canvas.NORMAL, "X replace", "I install")
                .addIf(pane.zooms(), "+/- zoom")
                .add("/ filter")
                .addIf(pane.isSortable(), "s sort")
                .addIf(pane.isHistory(), "G newest")
                .addIf(live, "p pause")
                .addIf(live, ": command")
                .line;
    }

    private Spans ofLog(LogPane log) {
        boolean selects = log.selected(state) != null;
        boolean filtered = !log.filter().isEmpty();
        return addIf(log.isSearching(), "Esc stop")
                .addIf(log.isStopped(), "r resume")
                .addIf(filtered && !log.isSearching(), "Esc clear")
                .addIf(selects && columns >= Canvas.NORMAL, "Enter details")
                .addIf(changes && log.selectedWrite(state) != null, "U undo")
                .addIf(selects && filtered, "e all entries")
                .addIf(state.logDenial() == null && !filtered, "/ search", "@ go to")
                .addGeneral()
                .add("G newest")
                .addIf(live, "p pause")
                .addIf(live, ": command")
                .line;
    }

    private KeyLine addGeneral() {
        return addIf(live && columns >= Canvas.NARROW, "d doctor")
                .add("q quit")
                .addIf(!live, "p pause", ". step", "> faster");
    }

    /** Adds a group of hints such as "q quit", unless the group does not fit. */
    private KeyLine add(String... hints) {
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

    private KeyLine addIf(boolean wanted, String... hints) {
        return wanted ? add(hints) : this;
    }
}
