package io.raftctl.storage.past;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.storage.files.Replay;
import io.raftctl.storage.keys.KeyTally;
import io.raftctl.storage.remote.ClusterLog;
import io.raftd.protocol.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the deadlines of leases that have ended. The history does not have them, so this replays
 * the log.
 */
public final class PastLeases {
    private final Globals globals;
    private final ClusterLog log;
    private final Replay replay;

    /** How far this machine's clock is ahead of the one that stamps the entries. */
    private final long skewMs;

    /** Rebuilds the state after an entry. Fails as {@link PastState#at} does. */
    public PastLeases(Globals globals, ClusterProbe probe, long index) {
        this.globals = globals;
        log = ClusterLog.current(globals, probe);
        skewMs = -ClusterLog.nowMs(probe.view(Inquiry.STATUS))
                + globals.machine().currentTimeMillis();
        replay = PastState.at(globals, probe, log, index);
    }

    /** Moves on to the state after a later entry. */
    public void advance(long index) {
        long first = replay.index();
        replay.advance(index, log, reached -> {
            Failure.checkInterrupted();
            globals.progress()
                    .show(reached - first, index - first, "Replaying entry " + (reached + 1));
        });
    }

    /** Returns the deadline that a lease had then, or null if the lease did not exist. */
    public @Nullable Long deadlineMs(long lease) {
        Long stamped = replay.deadlineMs(lease);
        return stamped == null ? null : (Long) (stamped + skewMs);
    }

    /** Returns the failure of a command that has done all it could without these deadlines. */
    public static Failure unknown(KeyTally keys, CodedException cause) {
        return new Failure(
                        ErrorCode.PARTLY_DONE,
                        "skipped " + keys
                                + " whose TTL can be determined only by replaying the log")
                .withDetails(List.of("the replay failed: " + cause.getMessage()))
                .withNext(
                        cause.code() == ErrorCode.DENIED
                                ? "run this command again as an admin"
                                : "fix the cause and run this command again, or restore these"
                                        + " keys from a backup");
    }
}
