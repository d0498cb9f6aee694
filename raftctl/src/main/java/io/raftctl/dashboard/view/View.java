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

    /** Returns the orders to choose from. The items come in the first. A history has none. */
    default List<Order<T>> orders() {
        return List.of();
    }

    /** Names where a view that is a tree stands. Each place has its own selection. */
    default String place() {
        return "";
    }

    /** Adds the view's panels to the layout. */
    void arrange(Layout layout, ViewInput<T> input);
}
