package io.raftd.sim;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Keeps the last events of a simulated run for failure reports. It also hashes all events, so that
 * tests can check whether two runs were identical.
 */
public final class EventTrace {
    private record Line(long time, String where, Object what) {
        @Override
        public String toString() {
            return "%,17d us  %-4s %s".formatted(time / 1000, where, what);
        }
    }

    private final EventQueue events;
    private final int kept;
    private final Deque<Line> lines = new ArrayDeque<>();
    private long hash;

    /** Creates a trace that keeps the last {@code kept} events. */
    EventTrace(EventQueue events, int kept) {
        this.events = events;
        this.kept = kept;
    }

    public void add(String where, String what) {
        add(where, what, what.hashCode());
    }

    /**
     * Adds an event. The hash uses {@code fingerprint} in place of {@code what}, so {@code what} is
     * formatted only if the trace is printed.
     */
    public void add(String where, Object what, long fingerprint) {
        if (lines.size() == kept) {
            lines.removeFirst();
        }
        lines.addLast(new Line(events.now(), where, what));
        hash = SeededRandom.mix(hash ^ events.now() ^ (long) where.hashCode() << 32 ^ fingerprint);
    }

    long hash() {
        return hash;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }
}
