package io.raftctl.cluster;

import java.util.List;

/**
 * A problem of a cluster, and what an operator should do about it.
 *
 * @param critical whether requests fail or data is at risk
 * @param brief the short form of the message, for {@code status} and {@code health}
 * @param message the full message, for the dashboard
 * @param advice the lines of advice, without indentation, such as "next: raftctl log compare". If a
 *     line contains a command, nothing follows the command on that line. The list is empty if the
 *     advice for another problem also solves this problem.
 */
public record ClusterProblem(boolean critical, String brief, String message, List<String> advice) {
    public ClusterProblem {
        advice = List.copyOf(advice);
    }
}
