/**
 * The dashboard's popups: the help, the details of an item, the findings of doctor, and
 * {@link io.raftctl.dashboard.popup.ActionDialog}. That dialog shows a dry run of an action before
 * changing the cluster. An open popup covers the current view and receives the keyboard input.
 */
@NullMarked
package io.raftctl.dashboard.popup;

import org.jspecify.annotations.NullMarked;
