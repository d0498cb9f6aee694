package io.raftctl.cluster.view;

/**
 * The offset of a node's wall clock, measured with one request.
 *
 * @param ms the node's time minus the local time
 * @param errorMs the maximum error in either direction
 */
public record ClockOffset(long ms, long errorMs) {
    /** Assumes that the node read its clock halfway between the request and the answer. */
    public static ClockOffset measured(long sentMs, long roundTripMs, long nodeMs) {
        return new ClockOffset(nodeMs - sentMs - roundTripMs / 2, roundTripMs / 2 + 1);
    }
}
