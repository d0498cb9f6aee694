package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.DashboardState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data that a dashboard view needs to draw itself.
 *
 * @param items the items that match the filter
 * @param selected the index of the selected item, or -1 if there are no items
 * @param filter the operator's filter, or an empty string
 * @param count the number of items in words, and whether they are followed, sorted or filtered
 * @param sorted whether the operator has chosen another order
 * @param zoom how far back the lanes and the charts reach
 */
record ViewInput<T>(
        DashboardState state,
        List<T> items,
        int selected,
        String filter,
        String count,
        boolean sorted,
        Zoom zoom,
        DashboardOptions options) {
    @Nullable
    T selection() {
        return selected < 0 ? null : items.get(selected);
    }

    /**
     * Returns the note for the panel with the items: {@code usual}, unless they are sorted or
     * filtered.
     */
    String note(String usual) {
        return filter.isEmpty() && !sorted ? usual : count;
    }

    /** Returns a panel with a table of the items. */
    Panel table(String title, List<GridColumn<T>> columns) {
        return Panel.of(title, canvas -> new Grid<>(columns).draw(canvas, items, selected))
                .noted(note(""));
    }

    Charts charts() {
        return new Charts(state, options.refreshMs(), zoom);
    }
}
