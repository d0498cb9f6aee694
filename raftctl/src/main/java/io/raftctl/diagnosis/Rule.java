package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;

import java.util.List;

/** Looks for one kind of problem in the statuses of the nodes. {@link Rules} lists all rules. */
interface Rule {
    /** Returns the findings, or an empty list if there is nothing to report. */
    List<Finding> examine(ClusterView view);
}
