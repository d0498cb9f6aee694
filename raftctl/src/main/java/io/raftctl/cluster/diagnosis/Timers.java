package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.wire.SettingInfo;
import io.raftd.protocol.wire.Status;

import org.jspecify.annotations.Nullable;

/**
 * A node's settings {@code --heartbeat} and {@code --election-timeout}, in ms. A check that judges
 * how long something takes must go by these, because operators raise them for slow links.
 */
public record Timers(long heartbeatMs, long electionTimeoutMs) {
    /** Stands in for a node that does not answer, or whose release does not report its timers. */
    private static final Timers DEFAULT = new Timers(100, 1000);

    /** Returns the timers that a node reports, or null if it reports none. */
    static @Nullable Timers reportedIn(Status status) {
        Timers timers = new Timers(ms(status, "heartbeat"), ms(status, "election-timeout"));
        return timers.heartbeatMs > 0 && timers.electionTimeoutMs > 0 ? timers : null;
    }

    public static Timers of(@Nullable Status status) {
        Timers reported = status == null ? null : reportedIn(status);
        return reported == null ? DEFAULT : reported;
    }

    public static Timers ofLeader(ClusterView view) {
        NodeView leader = view.leaderNode();
        return of(leader == null ? null : leader.status());
    }

    private static long ms(Status status, String name) {
        return status.getSharedSettingsList().stream()
                .filter(setting -> setting.getName().equals(name))
                .mapToLong(SettingInfo::getMs)
                .findFirst()
                .orElse(0);
    }

    /**
     * Returns how long a sound follower may go without answering a leader with these timers. That
     * is half an election timeout, and so longer than a heartbeat interval. Short timers do not
     * lower the limit, because brief pauses are usual on any machine.
     */
    public long lateMs() {
        return Math.max(electionTimeoutMs, DEFAULT.electionTimeoutMs) / 2;
    }

    /** Returns whether one late heartbeat of this leader makes a follower start an election. */
    boolean isTooSlowFor(Timers follower) {
        return 2 * heartbeatMs > follower.electionTimeoutMs;
    }
}
