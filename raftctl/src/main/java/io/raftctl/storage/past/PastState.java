package io.raftctl.storage.past;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.entries.ArchiveSource;
import io.raftctl.storage.files.MemoryException;
import io.raftctl.storage.files.Replay;
import io.raftctl.storage.remote.ClusterLog;
import io.raftctl.storage.remote.ClusterLog.Retained;
import io.raftctl.storage.remote.NodeAttempts;
import io.raftctl.storage.remote.RemoteSnapshots;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.SnapshotInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Rebuilds the state as of an earlier index in this process, from a node that reaches it. */
public final class PastState {
    private PastState() {}

    /**
     * Returns the state after the committed entry at {@code index}. Fails if no node of {@code log}
     * reaches back that far, or if this machine lacks the memory.
     */
    public static Replay at(Globals globals, ClusterProbe probe, ClusterLog log, long index) {
        return at(globals, probe, log, index, Job.begin(globals, Job.STALL_TIMEOUT));
    }

    public static Replay at(
            Globals globals, ClusterProbe probe, ClusterLog log, long index, Job job) {
        List<String> nodes = log.retainedByNode().stream()
                .filter(retained -> base(retained.listed(), index) != null)
                .sorted(Comparator.comparing(retained -> retained.listed().getLastIndex() < index))
                .map(Retained::node)
                .toList();
        if (nodes.isEmpty()) {
            Retained furthest = furthest(log);
            throw outOfReach("index " + index, furthest.node(), furthest.listed());
        }
        UUID cluster = Objects.requireNonNull(probe.client().cluster());
        return NodeAttempts.first(globals, nodes, job, node -> {
            RemoteSnapshots transfer = new RemoteSnapshots(probe, node, job);
            transfer.awaitStored(index);
            return replay(globals, new RunningLog(transfer), cluster, index);
        });
    }

    /** Returns the node with the oldest base. */
    public static Retained furthest(ClusterLog log) {
        return log.retainedByNode().stream()
                .min(Comparator.comparingLong(retained -> retained.listed().getBasesCount() == 0
                        ? Long.MAX_VALUE
                        : retained.listed().getBases(0).getIndex()))
                .orElseThrow();
    }

    /** Replays the log of one running or stopped node. */
    public static Replay replay(Globals globals, ArchiveSource source, UUID cluster, long index) {
        ArchiveListed retained = source.retained();
        SnapshotInfo base = base(retained, index);
        if (base == null) {
            throw outOfReach("index " + index, source.node(), retained);
        }
        try {
            Replay replay = load(globals, source, cluster, retained, base);
            return advance(globals, replay, index);
        } catch (OutOfMemoryError e) {
            throw MemoryException.heapIsFull();
        }
    }

    /** Loads the base, or an older one if that is damaged. */
    private static Replay load(
            Globals globals,
            ArchiveSource source,
            UUID cluster,
            ArchiveListed retained,
            SnapshotInfo base) {
        try {
            ProgressReporter.Transfer meter =
                    globals.progress().transfer("Reading the snapshot of " + source.node());
            Replay replay = new Replay(source, cluster);
            replay.load(base, bytes -> meter.show(bytes, base.getBytes()));
            return replay;
        } catch (DamageException e) {
            SnapshotInfo older = base(retained, base.getIndex() - 1);
            if (older == null) {
                throw e;
            }
            globals.say(e.getMessage() + "; starting from index " + older.getIndex());
            return load(globals, source, cluster, retained, older);
        }
    }

    private static Replay advance(Globals globals, Replay replay, long index) {
        long first = replay.index();
        replay.advance(index, reached -> {
            Failure.checkInterrupted();
            globals.progress()
                    .show(reached - first, index - first, "Replaying entry " + (reached + 1));
        });
        return replay;
    }

    /** Returns the newest base that is not after this index, or null if there is none. */
    public static @Nullable SnapshotInfo base(ArchiveListed retained, long index) {
        return retained.getBasesList().stream()
                .filter(base -> base.getIndex() <= index)
                .reduce((older, newer) -> newer)
                .orElse(null);
    }

    /**
     * Returns the failure for a moment without a {@link #base}. It offers the earliest moment, but
     * does not take it, because that one may already include the mistake.
     */
    public static Failure outOfReach(String moment, String node, ArchiveListed retained) {
        if (retained.getBasesCount() == 0) {
            return new Failure(
                            ErrorCode.NOT_FOUND,
                            node + " has no snapshot from which to replay the log")
                    .withNext("save the snapshot from another node");
        }
        SnapshotInfo earliest = retained.getBases(0);
        long index = Math.max(1, earliest.getIndex());
        return new Failure(
                        ErrorCode.NOT_FOUND,
                        "the state at " + moment + " is no longer available on " + node)
                .withDetails(List.of(node + " can recover data back to index " + index + " ("
                        + Text.clock(earliest.getWallTimeMs(), System.currentTimeMillis()) + ")"))
                .withNext(
                        "to go back to that point, use --before " + (index + 1),
                        "or use an older backup; raftd's --keep-log sets how long nodes"
                                + " retain their log");
    }
}
