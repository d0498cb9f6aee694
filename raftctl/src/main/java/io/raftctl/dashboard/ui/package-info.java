/**
 * The dashboard's user interface logic. {@link io.raftctl.dashboard.ui.Dashboard} handles one
 * {@link io.raftctl.dashboard.model.UiEvent} at a time and draws the screen. It owns no thread,
 * clock, socket or terminal. It changes the cluster only through an
 * {@link io.raftctl.dashboard.model.ActionRunner} or a
 * {@link io.raftctl.dashboard.model.CommandShell}, whose results come back as events.
 *
 * <pre>
 * UiEvent -> Dashboard -> DashboardState   the cluster data
 *                      -> Pane             each view's selection and filter
 *                      -> Popup            the open popup
 *                      -> CommandLine      the typed command and its output
 * draw:      Dashboard -> ScreenFrame, View, Popup -> Canvas
 * </pre>
 */
@NullMarked
package io.raftctl.dashboard.ui;

import org.jspecify.annotations.NullMarked;
