package io.raftctl.cluster.timeline;

import io.raftd.text.Phrases;

import java.util.List;

/**
 * Something that began, prolonged or ended an outage (a time in which nothing could commit).
 * Examples are that a node was down, or that a node was elected.
 *
 * @param node the id of the node to which it happened
 * @param peers for {@link Kind#CUT_OFF} and {@link Kind#UNANSWERED}, the nodes that {@code node}
 *     could not reach or got no answer from. For the other kinds it is empty.
 */
public record OutageFactor(String node, Kind kind, List<String> peers) {
    /**
     * What happened to the node. Each kind has two phrases: one for the fault, and one for the
     * recovery from it.
     */
    public enum Kind {
        DOWN(" was down", " was started"),
        STOPPED(" was stopped", " was started"),
        REMOVED(" was removed from the voters", " voted again"),
        PAUSED(" was paused", " ran again"),
        CUT_OFF(" was cut off from ", " reached "),
        /** The node did not answer, and the events that the nodes have recorded do not show why. */
        SILENT(" did not answer", " answered again"),
        /**
         * The node got no answer from its peers, and the events that the nodes have recorded do not
         * show whether the node, its peers or the network were at fault.
         */
        UNANSWERED(" got no answer from ", " heard from "),
        DISK_STALLED("'s disk was stalled", "'s disk answered again"),
        DISK_FULL("'s disk was full", "'s disk had space again"),
        REBUILDING(" had lost its log", " had rebuilt its log"),
        DAMAGED("'s log was damaged", " had set its log aside"),
        /**
         * The node was slow to acknowledge log entries. The cause may be its disk or its link to
         * the leader.
         */
        BEHIND(" was slow to acknowledge entries", " caught up"),
        ELECTION(" did not win its election", " was elected");

        private final String fault;
        private final String recovery;

        Kind(String fault, String recovery) {
            this.fault = fault;
            this.recovery = recovery;
        }
    }

    OutageFactor(String node, Kind kind) {
        this(node, kind, List.of());
    }

    /** Describes the fault, such as "n2 was down". */
    public String fault() {
        return words(kind.fault);
    }

    /**
     * Describes each fault in a phrase. Several nodes that were {@link Kind#BEHIND} or
     * {@link Kind#STOPPED} share one phrase, such as "n2 and n3 were stopped".
     */
    static List<String> faults(List<OutageFactor> factors) {
        return factors.stream().map(each -> each.among(factors)).distinct().toList();
    }

    private String among(List<OutageFactor> factors) {
        List<String> alike = factors.stream()
                .filter(each -> each.kind == kind)
                .map(each -> each.node)
                .toList();
        return alike.size() > 1 && (kind == Kind.BEHIND || kind == Kind.STOPPED)
                ? Phrases.and(alike) + kind.fault.replace(" was ", " were ")
                : fault();
    }

    /** Describes how the fault ended, such as "n2 was started". */
    public String recovery() {
        return words(kind.recovery);
    }

    private String words(String verb) {
        return node + verb + (peers.isEmpty() ? "" : Phrases.and(peers));
    }
}
