package io.raftctl.doctor;

/**
 * The offset of a node's wall clock, measured with one request.
 *
 * @param offsetMs the node's time minus the local time
 * @param errorMs the maximum error in either direction, which is half the round trip
 */
record ClockOffset(String node, long offsetMs, long errorMs) {}
