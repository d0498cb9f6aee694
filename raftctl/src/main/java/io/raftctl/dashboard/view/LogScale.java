package io.raftctl.dashboard.view;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Maps the columns of the logs' bars to indexes. The logs are cut where a term or a fork begins.
 * Each stretch gets space by the logarithm of its length, so one entry shows beside a million.
 */
final class LogScale {
    /** The index at which each column begins, and then the index after the longest log. */
    private final long[] indexes;

    private final NavigableMap<Long, Integer> cutColumns = new TreeMap<>();

    LogScale(List<LogOutline> logs, List<LogFork> forks, int width) {
        indexes = new long[width + 1];
        long newestTerm =
                logs.stream().mapToLong(log -> log.term(log.last())).max().orElse(0);
        int labelled = Long.toString(newestTerm).length() + 3;
        List<Long> cuts = cuts(logs, forks, Math.max(1, width / labelled));
        int stretches = cuts.size() - 1;
        int least = Math.min(labelled, width / stretches);
        double[] weights = new double[stretches + 1];
        for (int i = 0; i < stretches; i++) {
            long from = cuts.get(i);
            boolean forked = forks.stream().anyMatch(fork -> fork.index() == from);
            long to = cuts.get(i + 1);
            boolean compacted = logs.stream().allMatch(log -> log.first() >= to);
            weights[i + 1] =
                    weights[i] + (compacted ? 1 : Math.log(0.1 + (to - from))) + (forked ? 3 : 0);
        }
        int left = 0;
        for (int i = 0; i < stretches; i++) {
            int right = least * (i + 1)
                    + (int) Math.round(
                            (width - least * stretches) * weights[i + 1] / weights[stretches]);
            double length = (double) cuts.get(i + 1) - cuts.get(i);
            for (int column = left; column < right; column++) {
                indexes[column] = cuts.get(i) + (long) (length * (column - left) / (right - left));
            }
            cutColumns.put(cuts.get(i), left);
            left = right;
        }
        indexes[width] = cuts.get(stretches);
    }

    /** If not all stretches fit, the forks come first, and then the newest terms. */
    private static List<Long> cuts(List<LogOutline> logs, List<LogFork> forks, int stretches) {
        long end = Math.max(1, logs.stream().mapToLong(LogOutline::last).max().orElse(0)) + 1;
        Stream<Long> branches =
                forks.stream().flatMap(fork -> Stream.of(fork.index(), fork.last() + 1));
        Stream<Long> oldest = logs.stream().map(LogOutline::first).sorted().limit(1);
        // Entry 1 is alone in term 0, and needs no space of its own.
        Stream<Long> terms = logs.stream()
                .flatMap(LogOutline::termStarts)
                .filter(index -> index > 2)
                .sorted(Comparator.reverseOrder());
        return Stream.of(Stream.of(1L, end), branches, oldest, terms)
                .flatMap(cuts -> cuts)
                .filter(index -> index >= 1 && index <= end)
                .distinct()
                .limit(stretches + 1L)
                .sorted()
                .toList();
    }

    long first(int column) {
        return indexes[column];
    }

    long last(int column) {
        return Math.max(indexes[column], indexes[column + 1] - 1);
    }

    /** Returns the column at which each stretch begins, by its first index. */
    NavigableMap<Long, Integer> cutColumns() {
        return cutColumns;
    }
}
