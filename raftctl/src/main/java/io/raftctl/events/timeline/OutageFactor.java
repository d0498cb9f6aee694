package io.raftctl.events.timeline;

import io.raftd.text.Phrases;

import java.util.List;

/**
 * Something that began, prolonged or ended an outage.
 *
 * @param peers the nodes from which {@code node} was cut off or got no answer, and otherwise empty
 */
public record OutageFactor(String node, Kind kind, List<String> peers) {
    /** What was the matter with a node, in the words for the fault and for its end. */
    public enum Kind {
        DOWN(" was down", " was started"),
        STOPPED(" was stopped", " was started"),
        REMOVED(" was removed from the voters", " voted again"),
        PAUSED(" was paused", " ran again"),
        CUT_OFF(" was cut off from ", " reached "),
        /** The node did not answer, and the journals do not show why. */
        SILENT(" did not answer", " answered again"),
        /** The journals do not show which end was at fault. */
        UNANSWERED(" got no answer from ", " heard from "),
        DISK_STALLED("'s disk was stalled", "'s disk answered again"),
        DISK_FULL("'s disk was full", "'s disk had space again"),
        REBUILDING(" had lost its log", " had rebuilt its log"),
        DAMAGED("'s log was damaged", " had set its log aside"),
        /** Its disk or its link may be at fault. */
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

    /** Returns text such as "n2 was down". */
    public String fault() {
        return words(kind.fault);
    }

    /** Returns the faults, with all nodes that were behind in one. */
    static List<String> faults(List<OutageFactor> factors) {
        List<String> behind = factors.stream()
                .filter(each -> each.kind == Kind.BEHIND)
                .map(each -> each.node)
                .toList();
        return factors.stream()
                .map(each -> each.kind == Kind.BEHIND && behind.size() > 1
                        ? Phrases.and(behind) + " were slow to acknowledge entries"
                        : each.fault())
                .distinct()
                .toList();
    }

    /** Returns text such as "n2 was started". */
    public String recovery() {
        return words(kind.recovery);
    }

    private String words(String verb) {
        return node + verb + (peers.isEmpty() ? "" : Phrases.and(peers));
    }
}
