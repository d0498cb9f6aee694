/**
 * The dashboard's popups: help, the details of an item, and
 * {@link io.raftctl.dashboard.popup.ActionDialog}, which shows a dry run before it changes the
 * cluster. A popup covers the current view and receives the key presses until it closes.
 */
@NullMarked
package io.raftctl.dashboard.popup;

import org.jspecify.annotations.NullMarked;
