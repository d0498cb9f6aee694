package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.CellStyle;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The place where a member's log parts from the leader's, or without a leader from the most
 * up-to-date log.
 *
 * @param index the first entry that is known to differ
 * @param last the last index at which both logs have an entry
 * @param exact whether the entry before it is known to be the same
 * @param diverged whether both nodes have committed their entry
 */
record LogFork(LogOutline log, long index, long last, boolean exact, boolean diverged) {
    /** Returns the forks, the earliest first. */
    static List<LogFork> all(List<LogOutline> logs) {
        List<LogOutline> members = logs.stream().filter(LogOutline::isMember).toList();
        if (members.isEmpty()) {
            return List.of();
        }
        LogOutline main = Collections.max(
                members,
                Comparator.comparing((LogOutline log) -> log.node().isLeader())
                        .thenComparingLong(log -> log.term(log.last()))
                        .thenComparingLong(LogOutline::last));
        return members.stream()
                .flatMap(log ->
                        log.firstDifference(main).map(index -> of(log, main, index)).stream())
                .sorted(Comparator.comparingLong(LogFork::index))
                .toList();
    }

    private static LogFork of(LogOutline log, LogOutline main, long index) {
        long before = index - 1;
        boolean bothRead = log.lines().containsKey(before) && main.lines().containsKey(before);
        boolean termsPart = log.term(before) != LogOutline.UNKNOWN
                && log.term(before) == main.term(before)
                && log.term(index) != main.term(index);
        return new LogFork(
                log,
                index,
                Math.min(log.last(), main.last()),
                bothRead || termsPart,
                index <= Math.min(log.commit(), main.commit()));
    }

    /** Returns whether a node's entry is on this branch. */
    boolean covers(String node, long entry) {
        return entry >= index && entry <= log.last() && log.node().name().equals(node);
    }

    CellStyle style() {
        return diverged ? CellStyle.BAD : CellStyle.WARNING;
    }
}
