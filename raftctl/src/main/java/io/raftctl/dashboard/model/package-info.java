/**
 * The dashboard's data: polls, UI events, actions and the accumulated state.
 * {@link io.raftctl.dashboard.model.DashboardState} is immutable, and each poll produces a new
 * instance. To pause the screen, the dashboard keeps showing an old instance. The two browsers hold
 * what has been read on request of the keys and of the log.
 */
@NullMarked
package io.raftctl.dashboard.model;

import org.jspecify.annotations.NullMarked;
