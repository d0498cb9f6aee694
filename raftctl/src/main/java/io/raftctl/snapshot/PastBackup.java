package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.OutputFiles;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.ArchiveSource;
import io.raftctl.offline.DamageException;
import io.raftctl.offline.Replay;
import io.raftctl.offline.SnapshotFile.Contents;
import io.raftctl.offline.StoppedArchive;
import io.raftd.files.AtomicFile;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.text.Phrases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Saves a backup by replaying a node's log in this process: as of an earlier moment, or from a
 * stopped node.
 *
 * @param name the file as the user named it
 * @param target the file to write, or null for standard output
 */
record PastBackup(
        Globals globals, Moment moment, Path name, @Nullable Path target) {
    void fromStopped(Path directory) {
        try (StoppedArchive source = StoppedArchive.open(directory)) {
            ArchiveListed reach = source.reach();
            DamageException damage = source.damage();
            if (damage != null && !moment.isPast()) {
                throw Failure.of(damage)
                        .withNext(
                                "save from another node",
                                "or, for the intact part only, add --before "
                                        + (reach.getLastIndex() + 1));
            }
            long index = save(source, source.cluster(), reach);
            if (index == reach.getLastIndex() && damage != null) {
                globals.say(damage.getMessage() + "; the backup has only the intact part");
            }
            if (index == reach.getLastIndex() && source.unconfirmedEntries() > 0) {
                globals.say("Left out: "
                        + Phrases.count(source.unconfirmedEntries(), "later entry", "later entries")
                        + " that " + source.node() + " does not know to be committed");
            }
        }
    }

    /**
     * Replays the log of the first candidate that reaches back far enough.
     *
     * @param commit the index that the node must have committed first
     */
    void fromRunning(
            ClusterProbe probe,
            UUID cluster,
            List<String> candidates,
            long commit,
            TransferDeadline deadline) {
        RemoteSnapshots node = choose(probe, candidates, deadline);
        RemoteArchive source = new RemoteArchive(node);
        try (ProgressReporter progress = globals.progress()) {
            node.awaitApplied(commit, progress);
        }
        ArchiveListed reach = source.reach();
        while (reach.getLastIndex() < commit) {
            globals.pause(Duration.ofMillis(50));
            deadline.check(new Failure(
                    ErrorCode.WAIT_TIMED_OUT, node.node() + " has not stored entry " + commit));
            reach = source.reach();
        }
        save(source, cluster, reach);
    }

    /** If no node reaches the moment, returns the one that comes closest. */
    private RemoteSnapshots choose(
            ClusterProbe probe, List<String> candidates, TransferDeadline deadline) {
        RemoteSnapshots closest = new RemoteSnapshots(probe, candidates.get(0), deadline);
        long earliest = Long.MAX_VALUE;
        for (String candidate : candidates) {
            RemoteSnapshots node = new RemoteSnapshots(probe, candidate, deadline);
            ArchiveListed reach = new RemoteArchive(node).tryReach();
            if (reach != null && moment.base(reach) != null) {
                return node;
            }
            if (reach != null
                    && reach.getBasesCount() > 0
                    && reach.getBases(0).getIndex() < earliest) {
                closest = node;
                earliest = reach.getBases(0).getIndex();
            }
        }
        return closest;
    }

    /** Returns the index of the backup. */
    private long save(ArchiveSource source, UUID cluster, ArchiveListed reach) {
        long lastIndex = moment.lastIndex(source.node(), reach);
        SnapshotInfo base = moment.base(reach);
        if (base == null) {
            throw moment.outOfReach(source.node(), reach);
        }
        try {
            return write(replay(source, cluster, base, lastIndex));
        } catch (OutOfMemoryError e) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "the keys do not fit in the memory of raftctl; nothing was saved")
                    .withNext("give it a node's heap, such as RAFTCTL_JAVA_OPTS=-Xmx2g");
        }
    }

    private Replay replay(ArchiveSource source, UUID cluster, SnapshotInfo base, long lastIndex) {
        Replay replay = new Replay(source, cluster);
        try (ProgressReporter progress = globals.progress()) {
            TransferMeter meter =
                    new TransferMeter(progress, "Reading the snapshot of " + source.node());
            replay.load(base, bytes -> meter.show(bytes, base.getBytes()));
            replay.advance(lastIndex, moment.untilMs(), index -> {
                Failure.checkInterrupted();
                progress.show(
                        index - base.getIndex(),
                        lastIndex - base.getIndex(),
                        "Replaying entry " + (index + 1));
            });
        }
        return replay;
    }

    private long write(Replay replay) {
        if (target == null) {
            Replay.Written written = replay.writeTo(globals.output()::write);
            globals.output().flush();
            globals.say("Saved to stdout: " + Phrases.size(written.bytes()) + asOf(written));
            return written.index();
        }
        try (AtomicFile out = OutputFiles.create(target)) {
            Replay.Written written = replay.writeTo(out::write);
            Contents contents = SnapshotSaveCommand.verify(out, target, written.checksum());
            out.publish();
            globals.invocation().changed();
            globals.output()
                    .print(
                            "Saved " + name + ": " + Phrases.size(written.bytes()) + ", "
                                    + Phrases.count(contents.keys(), "key") + asOf(written),
                            new SnapshotDocument(name.toString(), contents)::json);
            return written.index();
        }
    }

    private static String asOf(Replay.Written written) {
        return ", as of index " + written.index() + " (" + Moment.clock(written.timeMs()) + ")";
    }
}
