package io.raftctl.events.timeline;

import io.raftd.names.EventType;

import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Decides whether the available event journals are complete enough to prove that a term had no
 * leader.
 */
final class JournalCoverage {
    private final NavigableMap<Long, TermEvents> terms;

    JournalCoverage(NavigableMap<Long, TermEvents> terms) {
        this.terms = terms;
    }

    /**
     * Returns true if the term certainly had no leader. Two conditions must hold: no event mentions
     * a leader of the term, and every voter's journal covers the term. A journal covers term T if
     * it has an event of term T or earlier, and an event of a term after T.
     */
    boolean nobodyLed(long number) {
        TermEvents term = terms.get(number);
        if (term != null && term.leadership() != null) {
            return false;
        }
        NavigableSet<String> voters = voters(number);
        return !voters.isEmpty()
                && voters.stream()
                        .allMatch(voter -> hasEventFrom(terms.headMap(number, true), voter)
                                && hasEventFrom(terms.tailMap(number, false), voter));
    }

    private static boolean hasEventFrom(NavigableMap<Long, TermEvents> range, String node) {
        return range.values().stream().anyMatch(t -> t.first(e -> e.node().equals(node)) != null);
    }

    /** Returns the voters of the latest configuration known at the end of the term. */
    private NavigableSet<String> voters(long number) {
        for (TermEvents t : terms.headMap(number, true).descendingMap().values()) {
            NodeEvent changed = t.last(e -> e.is(EventType.CONFIG_CHANGED));
            if (changed != null) {
                NavigableSet<String> voters = new TreeSet<>(changed.texts("voters"));
                voters.addAll(changed.texts("leaving"));
                return voters;
            }
        }
        return new TreeSet<>();
    }
}
