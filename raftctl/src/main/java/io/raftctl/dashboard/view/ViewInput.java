package io.raftctl.dashboard.view;

import io.raftctl.dashboard.model.DashboardState;
import java.util.List;

/**
 * What a view has to draw.
 *
 * @param selected index of an item; -1: there are none
 * @param refreshMs between two looks
 */
record ViewInput<T>(DashboardState seen, List<T> items, int selected, long refreshMs) {}
