package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.model.DashboardState;

import java.util.List;

/**
 * The content of one dashboard tab. A view lists items, such as nodes or events, and arranges its
 * panels. It is stateless: its {@link Pane} holds the selection and the filter.
 */
interface View<T extends ViewItem> {
    /** Returns all items in display order. */
    List<T> items(DashboardState state);

    /** Adds the view's panels to the layout. */
    void arrange(Layout layout, ViewInput<T> input);
}
