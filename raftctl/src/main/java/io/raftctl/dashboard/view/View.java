package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.model.DashboardState;

import java.util.List;

/**
 * The content of one dashboard tab. A view lists items, such as nodes or events, and draws them. It
 * is stateless: its {@link Pane} holds the selection and the filter.
 */
interface View<T extends ViewItem> {
    /** Returns all items in display order. */
    List<T> items(DashboardState state);

    /**
     * Returns the line above the view, such as "214 events, newest last". {@link Pane} appends the
     * filter, if one is set. The pane also appends the word "following" if it automatically selects
     * each new item.
     *
     * @param count the number of items with their noun, such as "214 events"
     */
    default String heading(DashboardState state, String count) {
        return count + ", newest last";
    }

    /**
     * Returns whether the heading may include the word "following". A view returns false if it
     * rarely gets new items.
     */
    default boolean saysFollowing() {
        return true;
    }

    void draw(Canvas canvas, ViewInput<T> input);
}
