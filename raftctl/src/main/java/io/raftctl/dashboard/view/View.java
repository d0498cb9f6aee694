package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.model.DashboardState;
import java.util.List;

/** One of the pictures of a cluster; it keeps nothing. */
interface View<T extends ViewItem> {

    /** What it lists, in order, for a screen of so many columns. */
    List<T> items(DashboardState seen, int columns);

    void draw(Canvas canvas, ViewInput<T> scene);
}
