package io.raftctl.dashboard.view;

import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.DashboardState;

import java.util.List;

/**
 * The data that a dashboard view needs to draw itself.
 *
 * @param items the items that match the filter
 * @param selected the index of the selected item, or -1 if there are no items
 */
record ViewInput<T>(DashboardState state, List<T> items, int selected, DashboardOptions options) {}
