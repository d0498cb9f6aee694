package io.raftd.storage;

import io.raftd.node.StateMachine;
import io.raftd.node.StorageFailure;
import io.raftd.raft.Configuration;
import io.raftd.raft.ConfigurationCodec;
import io.raftd.raft.Entry;
import io.raftd.raft.EntryType;
import io.raftd.raft.HardState;
import io.raftd.raft.LogSummary.TermStart;
import io.raftd.raft.Snapshot;
import io.raftd.raft.SnapshotPoint;
import io.raftd.storage.DataDirectory.Inspected;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All that the directory of a stopped node has of its cluster's log, up to its last entry or to the
 * first damage that matters. Whether the last entries are committed a directory can't tell.
 *
 * @param identity of a member of a cluster
 * @param hardState null when neither copy is sound
 * @param snapshot the newest one that is sound; null when there is none
 * @param firstIndex with which its log begins, 0 when it has no segment
 * @param end the last entry up to which its state can be had, as the point of a snapshot taken
 *     after it; null when there is no state at all
 * @param damage what a start of the node would refuse
 */
public record OfflineReplica(
        Identity identity,
        @Nullable HardState hardState,
        @Nullable Snapshot snapshot,
        long firstIndex,
        @Nullable SnapshotPoint end,
        List<Defect> damage) {
    /**
     * Reads and verifies all of a directory, and changes nothing. Throws StorageFailure when there
     * is no sound identity, or one of a node without a cluster.
     */
    public static OfflineReplica read(Files files) {
        Trail trail = new Trail();
        Inspected inspected = DataDirectory.inspect(files, trail);
        Identity identity = inspected.identity();
        if (identity == null) {
            throw trail.damage.get(0).failure();
        }
        if (identity.cluster() == null) {
            throw new StorageFailure(
                    StorageFailure.Kind.FOREIGN,
                    Identity.FILE + ": node " + identity.node() + " belongs to no cluster");
        }
        Snapshot newest = null;
        for (StoredSnapshot stored : inspected.snapshots()) {
            newest = stored.snapshot() == null ? newest : stored.snapshot();
        }
        return new OfflineReplica(
                identity,
                inspected.hardState(),
                newest,
                trail.first(),
                trail.end(identity.cluster(), newest == null ? null : newest.point()),
                List.copyOf(trail.damage));
    }

    /**
     * The state after {@link #end}: the snapshot's, and every entry of the log after it, be it
     * known to be committed or not. For a directory that has an end.
     *
     * @param files of the same directory
     * @param empty a machine before the first entry
     */
    public StateMachine replay(Files files, StateMachine empty) {
        if (end == null) {
            throw new IllegalStateException("no state to replay: " + damage);
        }
        FailStopFiles disk = new FailStopFiles(files);
        UUID cluster = Objects.requireNonNull(identity.cluster());
        StateMachine machine =
                snapshot == null ? empty : new SnapshotScan(disk, cluster).load(snapshot, empty);
        @Nullable SnapshotPoint begin = snapshot == null ? null : snapshot.point();
        if (!end.equals(begin)) {
            Replay replay = begin == null
                    ? new Replay(machine, 0, Entry.chainSeed(cluster), end.index())
                    : new Replay(machine, begin.index(), begin.chain(), end.index());
            LogScan.run(disk, LogStart.of(cluster, begin), replay);
            boolean goesOn = replay.last > end.index() && damage.isEmpty();
            if (replay.applied != end.index() || replay.chain != end.chain() || goesOn) {
                throw Defect.damage(SegmentedLog.DIRECTORY, 0, "has changed since it was verified")
                        .failure();
            }
        }
        return machine;
    }

    /** Applies what continues the chain of a snapshot, up to an end; damage lies outside. */
    private static final class Replay implements LogVisitor {
        private final StateMachine machine;
        private final long end;
        private long applied;
        private int chain;

        /** Of the record before the next one. */
        private int before;

        private long last;

        Replay(StateMachine machine, long applied, int chain, long end) {
            this.machine = machine;
            this.applied = applied;
            this.chain = chain;
            this.end = end;
        }

        @Override
        public void segment(SegmentHeader header, long bytes) {
            before = header.chain();
        }

        @Override
        public void record(Entry entry, long position) {
            last = entry.index();
            if (last == applied + 1 && last <= end && before == chain) {
                machine.apply(SegmentScanner.copy(entry));
                applied = last;
                chain = entry.crc();
            }
            before = entry.crc();
        }

        @Override
        public void mark(FsyncMark mark, long position) {}

        @Override
        public void end(long position) {}

        @Override
        public void defect(Defect defect) {}
    }

    private static boolean isDamage(Defect defect) {
        return defect.kind() == Defect.Kind.DAMAGE || defect.kind() == Defect.Kind.FOREIGN;
    }

    /** The log in stretches: after damage, the next segment begins another one. */
    private static final class Trail implements LogVisitor {
        final List<Defect> damage = new ArrayList<>();
        private final List<Stretch> stretches = new ArrayList<>();
        private boolean broken = true;

        @Override
        public void segment(SegmentHeader header, long bytes) {
            if (broken) {
                stretches.add(new Stretch(header));
                broken = false;
            }
        }

        @Override
        public void record(Entry entry, long position) {
            if (!broken) {
                stretches.get(stretches.size() - 1).add(entry);
            }
        }

        @Override
        public void mark(FsyncMark mark, long position) {}

        @Override
        public void end(long position) {}

        @Override
        public void defect(Defect defect) {
            if (isDamage(defect)) {
                damage.add(defect);
                broken |= defect.file().startsWith(SegmentedLog.DIRECTORY);
            }
        }

        long first() {
            return stretches.isEmpty() ? 0 : stretches.get(0).header.firstIndex();
        }

        /**
         * The end of the stretch that goes on from the snapshot, or from the cluster's first entry.
         * Where there is none, the log is of no use any more, and the snapshot is all.
         */
        @Nullable
        SnapshotPoint end(@Nullable UUID cluster, @Nullable SnapshotPoint snapshot) {
            @Nullable SnapshotPoint end = snapshot;
            for (Stretch stretch : stretches) {
                if (stretch.header.cluster().equals(cluster) && stretch.goesOnFrom(snapshot)) {
                    end = stretch.end(snapshot);
                }
            }
            return end;
        }
    }

    /** Entries without a gap: where they begin, their terms, where they end. */
    private static final class Stretch {
        private final SegmentHeader header;
        private final List<TermStart> terms = new ArrayList<>();
        private @Nullable Entry configuration;
        private @Nullable Last last;

        private record Last(long index, long term, int crc, long clusterTimeMs, long wallTimeMs) {}

        Stretch(SegmentHeader header) {
            this.header = header;
        }

        void add(Entry entry) {
            if (last == null || last.term != entry.term()) {
                terms.add(new TermStart(entry.index(), entry.term()));
            }
            if (entry.type() == EntryType.CONFIGURATION) {
                configuration = SegmentScanner.copy(entry);
            }
            last = new Last(
                    entry.index(),
                    entry.term(),
                    entry.crc(),
                    entry.clusterTimeMs(),
                    entry.wallTimeMs());
        }

        /** That it has the snapshot's last entry with the same checksum, the scan has verified. */
        boolean goesOnFrom(@Nullable SnapshotPoint snapshot) {
            if (last == null) {
                return false;
            }
            if (snapshot == null) {
                return header.firstIndex() == 1;
            }
            return header.firstIndex() == snapshot.index() + 1
                    ? header.chain() == snapshot.chain()
                    : termAt(snapshot.index()) == snapshot.term();
        }

        private long termAt(long index) {
            long term = -1;
            for (TermStart start : terms) {
                term = start.index() <= index ? start.term() : term;
            }
            return last == null || index > last.index ? -1 : term;
        }

        @Nullable
        SnapshotPoint end(@Nullable SnapshotPoint snapshot) {
            Last end = Objects.requireNonNull(last);
            if (configuration != null) {
                Configuration newest = ConfigurationCodec.decode(configuration.payload());
                return point(end, configuration.index(), newest);
            }
            return snapshot == null
                    ? null
                    : point(end, snapshot.configurationIndex(), snapshot.configuration());
        }

        private static SnapshotPoint point(Last last, long index, Configuration configuration) {
            return new SnapshotPoint(
                    last.index,
                    last.term,
                    last.crc,
                    last.clusterTimeMs,
                    last.wallTimeMs,
                    index,
                    configuration);
        }
    }
}
