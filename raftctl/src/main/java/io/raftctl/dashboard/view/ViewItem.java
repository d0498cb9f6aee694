package io.raftctl.dashboard.view;

import io.raftctl.cli.output.Details;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.LogPlace;

import org.jspecify.annotations.Nullable;

/** A selectable item in a dashboard view, such as a node, an event or a log entry. */
public interface ViewItem {
    /** Returns a key that is unique within the view and stable across polls. */
    String key();

    /** Returns the text that the filter searches. */
    String text();

    /** Returns the content of the details popup. */
    Details details();

    /** Returns the id of the node that the item belongs to, or null if there is none. */
    default @Nullable String node() {
        return null;
    }

    /** Returns the item's moment as a place in the log, or null if it has none. */
    default @Nullable LogPlace place(DashboardState state) {
        return null;
    }
}
