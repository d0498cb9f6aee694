package io.raftctl.cluster;

import io.raftd.text.Remedy;

import java.util.List;

/**
 * A problem of a cluster, and what an operator should do about it.
 *
 * @param critical whether requests fail or data is at risk
 * @param brief the short form of the message, for {@code status} and {@code health}
 * @param message the full message, for the dashboard
 * @param remedy what to do; without lines if the remedy of another problem also solves this one
 */
public record ClusterProblem(boolean critical, String brief, String message, Remedy remedy) {
    /** Returns the lines of the remedy. */
    public List<String> advice() {
        return remedy.lines();
    }
}
