package io.raftctl.cluster;

import java.util.List;

/**
 * A problem of a cluster, and what an operator should do about it.
 *
 * @param critical whether requests fail or data is at risk
 * @param brief the short form of the message, for {@code status} and {@code health}
 * @param message the full message, for the dashboard
 * @param advice lines without indentation, such as "next: raftctl log compare". A command is always
 *     the end of its line. The list is empty if the advice for another problem covers this one.
 */
public record ClusterProblem(boolean critical, String brief, String message, List<String> advice) {
    public ClusterProblem {
        advice = List.copyOf(advice);
    }
}
