package io.raftctl.storage.past;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.files.Replay;
import io.raftctl.storage.remote.ClusterLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.text.Step;

import org.jspecify.annotations.Nullable;

/** Finds the log entries that made revisions: in the history, or else by replaying the log. */
public final class Revisions {
    private final Globals globals;
    private final ClusterProbe probe;

    private @Nullable Replay replay;

    public Revisions(Globals globals, ClusterProbe probe) {
        this.globals = globals;
        this.probe = probe;
    }

    /** Returns the index of the entry that made a revision. Ask for revisions in their order. */
    public long indexOf(long revision) {
        long index = new ChangeHistory(probe.client()).indexOf(revision);
        if (index > 0) {
            return index;
        }
        ClusterLog log = ClusterLog.current(globals, probe);
        Replay state = replay == null ? before(log, revision) : replay;
        replay = state;
        long first = state.index();
        while (state.revision() < revision && state.index() < log.lastIndex()) {
            Failure.checkInterrupted();
            globals.progress()
                    .showIfSlow(
                            state.index() - first,
                            log.lastIndex() - first,
                            "Searching revision " + revision);
            state.applyUntil(revision, log);
        }
        // An entry that expires keys can make several revisions.
        if (state.revision() < revision) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            "there is no revision " + revision + ": the newest is "
                                    + state.revision())
                    .withNext(Step.run("log", "show", "--last", "10"));
        }
        return state.index();
    }

    /**
     * Returns the state of a snapshot from before a revision. The search goes back in growing
     * steps, because a snapshot must be loaded to learn its revision.
     */
    private Replay before(ClusterLog log, long revision) {
        long[] bases = log.retainedByNode().stream()
                .flatMap(retained -> retained.listed().getBasesList().stream())
                .mapToLong(SnapshotInfo::getIndex)
                .distinct()
                .sorted()
                .toArray();
        for (int back = 1; back / 2 < bases.length; back *= 2) {
            Replay state =
                    PastState.at(globals, probe, log, bases[Math.max(0, bases.length - back)]);
            if (state.revision() < revision) {
                return state;
            }
        }
        throw new Failure(ErrorCode.NOT_FOUND, "revision " + revision + " is no longer available")
                .withNext(Step.of("check how far back the nodes can recover data:")
                        .command("snapshot", "list"));
    }
}
