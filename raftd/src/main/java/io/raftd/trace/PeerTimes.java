package io.raftd.trace;

import org.jspecify.annotations.Nullable;

/**
 * Holds a leader's timing data for one follower, for tracing writes. For each recent batch of log
 * entries, it records when the leader first sent the batch and when the follower acknowledged the
 * batch. It also keeps the durations that the follower reported.
 */
final class PeerTimes {
    private static final int TIME = 0;
    private static final int TIMED_INDEX = 1;
    private static final int QUEUE = 2;
    private static final int FSYNC = 3;
    private static final int REPLY = 4;

    private final BatchRing sends = new BatchRing(1);
    private final BatchRing replies = new BatchRing(5);
    private long sent;
    private long match;

    void sent(long first, long last, long applied, long now) {
        if (last > sent) {
            sends.set(sends.add(Math.max(first, sent + 1), last, applied), TIME, now);
            sent = last;
        }
    }

    void acknowledged(long index, @Nullable FollowerTimes times, long applied, long now) {
        if (index <= match) {
            return;
        }
        long row = replies.add(match + 1, index, applied);
        match = index;
        replies.set(row, TIME, now);
        replies.set(row, TIMED_INDEX, times == null ? Long.MAX_VALUE : times.index());
        if (times != null) {
            replies.set(row, QUEUE, times.queueUs());
            replies.set(row, FSYNC, times.fsyncUs());
            replies.set(row, REPLY, times.replyUs());
        }
    }

    /**
     * Adds the follower's steps for one log entry to {@code steps}. Returns false if no
     * acknowledgement of that entry was recorded.
     */
    boolean describe(long index, StepSequence steps) {
        long reply = replies.find(index);
        if (reply == BatchRing.NONE) {
            return false;
        }
        long send = sends.find(index);
        if (send != BatchRing.NONE) {
            steps.until("send_queue", sends.get(send, TIME));
        }
        if (send == BatchRing.NONE || index < replies.get(reply, TIMED_INDEX)) {
            steps.until("round_trip", replies.get(reply, TIME));
        } else {
            splitRoundTrip(reply, steps);
        }
        return true;
    }

    /**
     * Subtracts the follower's times from the round trip, and attributes the rest to the network.
     * The follower's times come from another clock, so they are shortened if they exceed the round
     * trip.
     */
    private void splitRoundTrip(long reply, StepSequence steps) {
        // The follower reports the queue time of the first entry in its fsync. An entry that was
        // sent later spent less time in that queue.
        long timed = sends.find(replies.get(reply, TIMED_INDEX));
        long sentLater = timed == BatchRing.NONE ? 0 : steps.end() - sends.get(timed, TIME);
        long trip = replies.get(reply, TIME) - steps.end();
        long fsync = clamp(replies.get(reply, FSYNC), trip);
        long replying = clamp(replies.get(reply, REPLY), trip - fsync);
        long queue = clamp(replies.get(reply, QUEUE) - sentLater, trip - fsync - replying);
        steps.lasting("network_out", (trip - queue - fsync - replying) / 2).estimated();
        steps.lasting("disk_queue", queue).lasting("fsync", fsync).lasting("reply", replying);
        steps.until("network_back", replies.get(reply, TIME)).estimated();
    }

    private static long clamp(long duration, long max) {
        return Math.max(0, Math.min(duration, max));
    }
}
