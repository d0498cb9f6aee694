/**
 * The dashboard's popups: the help, the details of an item, the findings of {@code raftctl doctor},
 * and the dialog for changing the cluster. That dialog,
 * {@link io.raftctl.dashboard.popup.ActionDialog}, shows a dry run of an action before it runs the
 * action. An open popup covers the current view and receives the keyboard input.
 *
 * <p>The command line has two windows of its own, for output and for completions.
 */
@NullMarked
package io.raftctl.dashboard.popup;

import org.jspecify.annotations.NullMarked;
