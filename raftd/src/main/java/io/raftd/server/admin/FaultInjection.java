package io.raftd.server.admin;

import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Injects network and disk faults into this node for testing. It is used only on the event loop.
 */
public interface FaultInjection {
    /** Returns the active faults. */
    Faults active();

    /** Replaces the active faults. */
    void put(Faults faults);

    /**
     * A set of faults.
     *
     * @param links the network faults, keyed by the peer's node id
     * @param fsyncDelayMs the delay added to each fsync
     */
    record Faults(Map<String, Link> links, long fsyncDelayMs) {
        public Faults {
            links = Map.copyOf(links);
        }

        @Override
        public String toString() {
            StringJoiner text = new StringJoiner("; ").setEmptyValue("none");
            new TreeMap<>(links).forEach((peer, link) -> text.add(peer + ": " + link));
            if (fsyncDelayMs > 0) {
                text.add("fsyncs take " + fsyncDelayMs + "ms longer");
            }
            return text.toString();
        }
    }

    /**
     * The faults on the link between this node and one peer.
     *
     * @param delayMs the delay added to messages in both directions
     */
    record Link(boolean dropSent, boolean dropReceived, long delayMs) {
        @Override
        public String toString() {
            StringJoiner text = new StringJoiner(", ").setEmptyValue("no fault");
            if (dropSent && dropReceived) {
                text.add("cut off");
            } else if (dropSent) {
                text.add("outgoing messages dropped");
            } else if (dropReceived) {
                text.add("incoming messages dropped");
            }
            if (delayMs > 0) {
                text.add(delayMs + "ms late");
            }
            return text.toString();
        }
    }
}
