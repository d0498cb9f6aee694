/**
 * The dashboard's ten views. A {@link io.raftctl.dashboard.view.View} derives items from the
 * dashboard state and arranges them in panels. A {@link io.raftctl.dashboard.view.Pane} holds the
 * selection and the filter for one view.
 */
@NullMarked
package io.raftctl.dashboard.view;

import org.jspecify.annotations.NullMarked;
