package io.raftctl.health.events;

import io.raftctl.cluster.timeline.CollectedEvents.Unread;
import io.raftctl.cluster.timeline.NodeEvent;

import java.io.Closeable;
import java.util.List;

/** Reads the event journals of several nodes, either over the network or from data directories. */
interface Journals extends Closeable {
    /**
     * The result of one call to {@link #next}. The first batch has all existing events. Later
     * batches from running nodes have only new events.
     *
     * @param found the events, unordered
     * @param read the nodes or directories whose journals were read, even without new events
     * @param unread the journals that could not be read at all
     * @param flaws descriptions of any damage in the journals that were read
     */
    record Batch(List<NodeEvent> found, List<String> read, List<Unread> unread, List<Flaw> flaws) {
        /** Returns false if this node's journal is known to be missing from the batch. */
        boolean hasRead(String node) {
            return unread.stream().noneMatch(journal -> journal.name().equals(node));
        }
    }

    /** Damage in the journal of a node or data directory. */
    record Flaw(String source, String text) {}

    Batch next();

    @Override
    void close();
}
