/**
 * What stands above a view and takes the keys until it is closed: sheets to be read, and
 * {@link io.raftctl.dashboard.popup.ActionDialog}, which shows what a deed would do before it is
 * done.
 */
@NullMarked
package io.raftctl.dashboard.popup;

import org.jspecify.annotations.NullMarked;
