package io.raftctl.cluster.timeline;

import io.raftd.text.Phrases;

import java.util.Objects;

/**
 * Explains in words why a write was slow. A write passes through several steps, such as the network
 * and an fsync, and the text names the step that caused the delay.
 */
public final class SlowWriteText {
    private SlowWriteText() {}

    /**
     * Names the step of a write that was slow, and the node involved, in a few words, such as
     * "fsync on n3".
     */
    public static String cause(String step, String node) {
        return switch (step) {
            case "network", "send_queue", "round_trip" -> step.replace('_', ' ') + " to " + node;
            case "queue", "commit", "reply" -> "event loop of " + node;
            default -> step.replace('_', ' ') + " on " + node;
        };
    }

    /**
     * Says how long one step of a write takes, such as "n3's disk takes 180 ms for an fsync".
     * {@code us} is the step's duration in microseconds.
     */
    public static String step(String step, String node, long us) {
        String time = Phrases.latency(us);
        return switch (step) {
            case "fsync" -> node + "'s disk takes " + time + " for an fsync";
            case "disk_queue" -> "a write waits " + time + " for " + node + "'s disk";
            case "network" -> "the round trip to " + node + " takes " + time;
            case "send_queue" -> "a write waits " + time + " to be sent to " + node;
            case "round_trip" -> node + " takes " + time + " to confirm a write";
            case "queue", "commit", "reply" ->
                "a write waits " + time + " for " + node + "'s event loop";
            case "apply" -> node + " takes " + time + " to apply a write";
            default -> node + " takes " + time + " in the " + step + " step";
        };
    }

    /**
     * Describes a {@code slow_write} event, such as "182 ms: n3's disk takes 180 ms for an fsync".
     */
    static String of(NodeEvent e) {
        Long total = e.totalUs();
        Long us = e.stepUs();
        if (total == null || us == null) {
            return "-";
        }
        return (count(e) > 1 ? count(e) + " writes, up to " : "") + Phrases.latency(total) + ": "
                + step(EventText.field(e, "step"), EventText.field(e, "stepNode"), us);
    }

    /** Returns the number of writes that a {@code slow_write} event stands for. */
    public static long count(NodeEvent e) {
        return Objects.requireNonNullElse(e.number("count"), 1L);
    }
}
