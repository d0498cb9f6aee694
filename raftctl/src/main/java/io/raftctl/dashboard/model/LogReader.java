package io.raftctl.dashboard.model;

import io.raftctl.cluster.view.ClusterView;

/**
 * Reads the committed log, as far back as any node reaches. Each request is answered later, by an
 * event that no recording has.
 */
public interface LogReader {
    /** The most runs that one answer has. */
    int MAX_RUNS = 200;

    /** Cancels the last request, and sends this one to the nodes that answer in a view. */
    void ask(Request request, ClusterView cluster);

    void cancel();

    sealed interface Request {}

    /**
     * Asks for the entries from index {@code from} to {@code to} that match a search. The answer
     * covers only as many as take a moment to read.
     *
     * @param search a text, or the start of a key; empty for all entries
     * @param backwards whether to begin at the newest entry
     */
    record Scan(String search, long from, long to, boolean backwards) implements Request {}

    /** Asks for the index of a place, or of the last entry if the log ends before it. */
    record Locate(LogPlace place) implements Request {}

    sealed interface Answer {}

    /** {@code oldest} is the first entry that the nodes still have. */
    record Scanned(LogStretch stretch, long oldest) implements Answer {}

    record Located(long index) implements Answer {}

    record Failed(String reason) implements Answer {}
}
