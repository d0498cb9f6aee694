package io.raftd.read;

import io.raftd.kv.mvcc.LocalStore;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The reads that hold views of the store. A view keeps alive what later writes replace, so a read
 * loses its views if it stands still, or if the views together keep too much.
 */
public final class Readers {
    /** How long a read may stand still, in ns. */
    public static final long STALL_NS = 60_000_000_000L;

    /** Why a read has lost its views. */
    public enum Loss {
        STALLED("the client has not read any data for 60 s"),
        HISTORY_GONE("this node has lost the history that the read needs"),
        OUTDATED("the read was cancelled: too many keys changed while it was running, and their"
                + " old values exceed the memory for open reads");

        private final String text;

        Loss(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    final LocalStore store;

    /** The oldest read comes first. */
    final Set<Reader> open = new LinkedHashSet<>();

    public Readers(LocalStore store) {
        this.store = store;
    }

    /** Starts a read. If it loses its views, {@code lost} must drop its cursors and end it. */
    public Reader open(Consumer<Loss> lost) {
        Reader reader = new Reader(this, lost);
        open.add(reader);
        return reader;
    }

    public int size() {
        return open.size();
    }

    /**
     * Ends the reads that stand still or cannot go on, and then the oldest ones until the views
     * keep no more than {@code maxBytes} alive. Call this regularly.
     */
    public void review(long now, long maxBytes) {
        for (Reader reader : List.copyOf(open)) {
            if (reader.isStalled(now)) {
                reader.lose(Loss.STALLED);
            } else if (reader.hasLostView()) {
                reader.lose(Loss.HISTORY_GONE);
            }
        }
        while (!open.isEmpty() && retainedBytes() > maxBytes) {
            List<Reader> oldest = open.stream().limit(1 + open.size() / 16).toList();
            oldest.forEach(reader -> reader.lose(Loss.OUTDATED));
        }
    }

    /** Returns the memory that the reads keep alive, although the store has let it go. */
    public long retainedBytes() {
        return open.stream().mapToLong(Reader::retainedBytes).sum();
    }
}
