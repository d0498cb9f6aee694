/**
 * What a dashboard shows of what it has seen. A {@link io.raftctl.dashboard.view.View} lists
 * {@link io.raftctl.dashboard.view.ViewItem}s and draws them; a
 * {@link io.raftctl.dashboard.view.Pane} keeps which of them is selected, and what they are
 * filtered by.
 */
@NullMarked
package io.raftctl.dashboard.view;

import org.jspecify.annotations.NullMarked;
