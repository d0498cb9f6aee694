package io.raftctl.cluster;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Barrier;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The result of a linearizable read that is sent only to see whether the leader serves clients.
 * This class alone decides what that result means for the cluster's health.
 *
 * @param error why the read was not served, or null if it was served or not tried
 * @param isBusy whether the leader had no time for it, which is not an outage
 */
public record TrialRead(@Nullable String error, boolean isBusy) {
    /** A read barrier, which is a linearizable read that returns no data. */
    public static final Request REQUEST =
            Request.newBuilder().setBarrier(Barrier.getDefaultInstance()).build();

    public static final TrialRead NO_PROBLEM = new TrialRead(null, false);

    public static TrialRead of(Outcome outcome) {
        return outcome.ok()
                ? NO_PROBLEM
                : new TrialRead(outcome.message(), outcome.code() == ErrorCode.BUSY);
    }

    /**
     * Sends the read, unless the view already shows that it would fail, and returns the view with
     * the result. {@link Inquiry#HEALTH} includes this. Only a verb that compares a series of views
     * calls it itself, for the last of them.
     */
    public static ClusterView after(ClusterView view, ClusterProbe probe, Duration timeout) {
        if (view.isUnavailable() || view.isLeaderBusy()) {
            return view;
        }
        Outcome outcome = probe.client().call(REQUEST, ByteString.EMPTY, timeout);
        Failure.checkInterrupted();
        // Followers may have answered because they did not know yet that authentication is on.
        if (outcome.response().getRejection().getCause() == Rejection.Cause.NO_LOGIN) {
            throw Failure.of(outcome);
        }
        TrialRead read = of(outcome);
        // The leader may have begun a large entry since the poll.
        ClusterView later = read.isBusy ? probe.view(Inquiry.STATUS.quick().within(timeout)) : view;
        return read.addTo(later.isLeaderBusy() ? later : view);
    }

    /** Returns the view with a reason for a failed read, unless a large entry explains that. */
    public ClusterView addTo(ClusterView view) {
        return error == null || view.isLeaderBusy() ? view : view.withFailedRead(error, isBusy);
    }
}
