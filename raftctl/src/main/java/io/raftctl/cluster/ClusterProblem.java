package io.raftctl.cluster;

import io.raftd.text.Step;
import io.raftd.text.Steps;

import java.util.List;

/**
 * A problem of a cluster, and what an operator should do about it.
 *
 * @param critical whether requests fail or data is at risk
 * @param brief the short form of the message, for {@code status} and {@code health}
 * @param message the full message, for the dashboard
 * @param steps what to do; none if the steps of another problem also solve this one
 */
public record ClusterProblem(boolean critical, String brief, String message, List<Step> steps) {
    /** Returns the lines of the steps. */
    public List<String> advice() {
        return Steps.labelled(steps);
    }
}
