package io.raftctl.backup.snapshot;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cli.OutputFiles;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.entries.LogTimes;
import io.raftctl.storage.entries.NodeLog;
import io.raftctl.storage.files.DirectoryLog;
import io.raftctl.storage.files.DirectoryLog.Scope;
import io.raftctl.storage.files.MemoryException;
import io.raftctl.storage.files.Replay;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.past.PastState;
import io.raftctl.storage.remote.ClusterLog;
import io.raftctl.storage.remote.RemoteSnapshots;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.files.AtomicFile;
import io.raftd.files.ByteMeters;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Saves a backup by replaying a node's log in this process: as of an earlier moment, from a stopped
 * node, or from a node without a quorum.
 *
 * @param name the file as the user named it
 * @param target the file to write, or null for standard output
 */
record PastBackup(
        Globals globals, Moment moment, Path name, @Nullable Path target, boolean compress) {
    void fromStopped(Path directory) {
        try (DirectoryLog source =
                DirectoryLog.open(directory, globals.progress(), Scope.UNCOMMITTED)) {
            ArchiveListed retained = source.retained();
            DamageException damage = source.damage();
            if (damage != null && !moment.isPast()) {
                throw Failure.of(damage)
                        .withNext(
                                "save from another node",
                                "or, to save only the intact part, add --before "
                                        + (retained.getLastIndex() + 1));
            }
            moment.setNow(globals, System.currentTimeMillis());
            long index = moment.index(
                    source.node(), retained, retained.getLastIndex(), () -> times(source));
            save(() -> PastState.replay(globals, source, source.cluster(), index));
            if (index == retained.getLastIndex() && damage != null) {
                globals.warn(damage.getMessage() + "; the backup contains only the intact part");
            }
        }
    }

    /**
     * Saves the newest log of a cluster without a leader, if it goes beyond what its node has
     * applied. Those entries may have been acknowledged. Returns false if it has saved nothing.
     */
    boolean fromStranded(ClusterProbe probe, ClusterView view, List<NodeView> nodes, Job job) {
        NodeView newest = nodes.stream()
                .max(Comparator.comparingLong((NodeView node) -> status(node).getLastTerm())
                        .thenComparingLong(node -> status(node).getLastIndex()))
                .orElseThrow();
        long last = status(newest).getLastIndex();
        if (view.leaderNode() != null
                || view.clusterId() == null
                || last <= status(newest).getAppliedIndex()) {
            return false;
        }
        Replay replay;
        try {
            RunningLog log = new RunningLog(new RemoteSnapshots(probe, newest.name(), job))
                    .withUncommitted();
            replay = PastState.replay(globals, log, view.clusterId(), last);
        } catch (CodedException e) {
            // This may be the last chance to save anything, so the node's snapshot must do.
            Failure.checkInterrupted();
            globals.warn("Cannot replay the log of " + newest.name() + ": " + e.getMessage());
            job.advanced();
            return false;
        }
        save(() -> replay);
        return true;
    }

    private static Status status(NodeView node) {
        return Objects.requireNonNull(node.status());
    }

    /**
     * Replays the log of the first of the nodes that reaches back far enough.
     *
     * @param commit an index that is known to be committed
     */
    void fromRunning(ClusterProbe probe, List<String> nodes, long commit, Job job) {
        ClusterLog log = reaching(commit, probe, nodes, job);
        ClusterLog.Retained furthest = PastState.furthest(log);
        long index =
                moment.index(furthest.node(), furthest.listed(), log.lastIndex(), () -> times(log));
        job.advanced();
        save(() -> PastState.at(globals, probe, log, index, job));
    }

    private LogTimes times(NodeLog log) {
        return new LogTimes(log, 1, globals.progress()::show);
    }

    /** Waits until one of the nodes has the entry at index {@code commit}. */
    private ClusterLog reaching(long commit, ClusterProbe probe, List<String> nodes, Job job) {
        for (long known = 0; ; ) {
            ClusterLog log = new ClusterLog(globals, probe, nodes);
            if (log.lastIndex() >= commit) {
                return log;
            }
            if (log.lastIndex() > known) {
                job.advanced();
            }
            known = log.lastIndex();
            job.awaitRetry(new Failure(
                    ErrorCode.WAIT_TIMED_OUT,
                    nodes.getFirst() + " has not stored entry " + commit));
        }
    }

    private void save(Supplier<Replay> replay) {
        try {
            write(replay.get());
        } catch (OutOfMemoryError e) {
            throw MemoryException.heapIsFull();
        }
    }

    private void write(Replay replay) {
        if (target == null) {
            writeTo(replay, BackupStream.to(globals.output(), compress));
            return;
        }
        try (AtomicFile out = OutputFiles.create(target)) {
            Replay.Written written = writeTo(replay, new BackupStream(out.stream(), compress));
            Contents verified =
                    CurrentBackup.verify(globals, out, target, written.bytes(), written.checksum());
            Contents contents = BackupFile.publish(globals, out, target, verified);
            globals.invocation().changed();
            globals.output()
                    .print(
                            "Saved " + name + ": " + Phrases.size(contents.fileBytes()) + ", "
                                    + Phrases.count(contents.keys(), "key") + asOf(written),
                            json -> {
                                new SnapshotDocument(name.toString(), contents).json(json);
                                json.change(false, true);
                            });
        }
    }

    private Replay.Written writeTo(Replay replay, BackupStream out) {
        LongConsumer meter = globals.progress().begin("Writing the backup", ByteMeters.UNKNOWN);
        try (out) {
            Replay.Written written = replay.writeTo(part -> {
                out.write(part);
                meter.accept(part.length);
            });
            out.finish();
            if (target == null) {
                globals.say("Saved to stdout: " + Phrases.size(out.stored(written.bytes()))
                        + asOf(written));
            }
            return written;
        }
    }

    private static String asOf(Replay.Written written) {
        return ", as of index " + written.index() + " (" + Moment.clock(written.timeMs()) + ")";
    }
}
