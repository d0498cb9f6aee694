package io.raftd.storage.offline;

import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary.TermStart;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.DirectoryInspection;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.log.CommitHint;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.LogScan;
import io.raftd.storage.log.LogStart;
import io.raftd.storage.log.LogVisitor;
import io.raftd.storage.log.SegmentHeader;
import io.raftd.storage.log.SegmentScanner;
import io.raftd.storage.snapshot.SnapshotScan;
import io.raftd.storage.snapshot.StoredSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state that can be recovered from a stopped node's data directory. This state consists of the
 * snapshot and the log entries after the snapshot, up to the first damaged entry. The directory
 * alone cannot always show whether the last entries are committed.
 *
 * @param identity the node's identity, which always names a cluster
 * @param hardState the term and vote, or null if neither stored copy is valid
 * @param snapshot the newest intact snapshot, or null if there is none
 * @param firstIndex the first index of the log, or 0 if the log has no segment
 * @param end the last entry that can be replayed, or null if no state can be recovered
 * @param committedIndex the last of those entries that is known to be committed, or 0
 * @param address the address that the node had when it was last a member, or null if unknown
 * @param damage the defects that would prevent the node from starting
 */
public record OfflineReplica(
        Identity identity,
        @Nullable HardState hardState,
        @Nullable Snapshot snapshot,
        long firstIndex,
        @Nullable SnapshotPoint end,
        long committedIndex,
        @Nullable String address,
        List<Defect> damage) {
    /**
     * Reads and verifies a whole directory without changing it.
     *
     * @throws StorageFailure if the identity is missing, is invalid or names no cluster
     */
    public static OfflineReplica read(DataFiles files) {
        RangeCollector collector = new RangeCollector(CommitHint.open(new FailStopFiles(files)));
        DirectoryInspection inspected = DirectoryInspection.of(files, collector);
        Identity identity = inspected.identity();
        if (identity == null) {
            throw collector.damage.getFirst().failure();
        }
        if (identity.cluster() == null) {
            throw new StorageFailure(
                    StorageFailure.Kind.FOREIGN,
                    Identity.FILE + ": node " + identity.node() + " does not belong to a cluster");
        }
        Snapshot newest = null;
        for (StoredSnapshot stored : inspected.snapshots()) {
            newest = stored.snapshot() == null ? newest : stored.snapshot();
        }
        SnapshotPoint end =
                collector.end(identity.cluster(), newest == null ? null : newest.point());
        if (newest != null) {
            newest.point()
                    .configuration()
                    .members()
                    .forEach(m -> collector.addresses.putIfAbsent(m.replica().disk(), m.address()));
        }
        long committed = Math.max(collector.hinted, newest == null ? 1 : newest.index());
        return new OfflineReplica(
                identity,
                inspected.hardState(),
                newest,
                collector.first(),
                end,
                end == null
                        ? 0
                        : isOnlyVoter(identity, end)
                                ? end.index()
                                : Math.min(committed, end.index()),
                collector.addresses.get(identity.disk()),
                List.copyOf(collector.damage));
    }

    /** Nobody can replace the entries of a cluster's only voter, so they are all committed. */
    private static boolean isOnlyVoter(Identity identity, SnapshotPoint end) {
        Configuration members = end.configuration();
        return !members.isJoint()
                && members.current().voters().size() == 1
                && members.isVoter(new ReplicaId(identity.node(), identity.disk()));
    }

    /**
     * Loads the snapshot and applies all later entries up to {@link #end}, which must not be null.
     * Entries are applied whether or not they are known to be committed.
     *
     * @param files the directory that was passed to {@link #read}
     * @param empty a state machine that has applied no entry
     */
    public StateMachine replay(DataFiles files, StateMachine empty) {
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
            boolean hasGrown = replay.last > end.index() && damage.isEmpty();
            if (replay.applied != end.index() || replay.chain != end.chain() || hasGrown) {
                throw Defect.damage(
                                DirectoryLayout.LOG, 0, "the log has changed since it was verified")
                        .failure();
            }
        }
        return machine;
    }

    /**
     * Applies the entries after the snapshot, up to an end index. An entry is applied only if it
     * continues the chain of checksums. Defects are ignored, because {@link OfflineReplica#read}
     * has already found these entries intact.
     */
    private static final class Replay implements LogVisitor {
        private final StateMachine machine;
        private final long end;
        private long applied;
        private int chain;

        /** The CRC of the previous record. */
        private int previousCrc;

        private long last;

        Replay(StateMachine machine, long applied, int chain, long end) {
            this.machine = machine;
            this.applied = applied;
            this.chain = chain;
            this.end = end;
        }

        @Override
        public void segment(SegmentHeader header, long bytes) {
            previousCrc = header.chain();
        }

        @Override
        public void record(Entry entry, long position) {
            last = entry.index();
            if (last == applied + 1 && last <= end && previousCrc == chain) {
                machine.apply(SegmentScanner.copy(entry));
                applied = last;
                chain = entry.crc();
            }
            previousCrc = entry.crc();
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

    /** Splits the log into intact ranges. After damage, the next segment starts a new range. */
    private static final class RangeCollector implements LogVisitor {
        final List<Defect> damage = new ArrayList<>();
        final Map<UUID, String> addresses = new HashMap<>();
        private final List<Range> ranges = new ArrayList<>();
        private final CommitHint hint;
        private boolean broken = true;

        /** The index of the entry that the commit hint names, or 0 if the log lacks that entry. */
        long hinted;

        RangeCollector(CommitHint hint) {
            this.hint = hint;
        }

        @Override
        public void segment(SegmentHeader header, long bytes) {
            if (broken) {
                ranges.add(new Range(header));
                broken = false;
            }
        }

        @Override
        public void record(Entry entry, long position) {
            hinted = hint.isOf(entry) ? entry.index() : hinted;
            if (entry.type() == EntryType.CONFIGURATION) {
                ConfigurationCodec.decode(entry.payload())
                        .members()
                        .forEach(m -> addresses.put(m.replica().disk(), m.address()));
            }
            if (!broken) {
                ranges.getLast().add(entry);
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
                broken |= defect.file().startsWith(DirectoryLayout.LOG);
            }
        }

        long first() {
            return ranges.isEmpty() ? 0 : ranges.getFirst().header.firstIndex();
        }

        /**
         * Returns the position of the last entry that can be replayed. That entry ends the range
         * that continues from the snapshot. Without a snapshot, the range must start at index 1. If
         * there is no such range, the log is unusable and {@code snapshot} is returned.
         */
        @Nullable
        SnapshotPoint end(@Nullable UUID cluster, @Nullable SnapshotPoint snapshot) {
            @Nullable SnapshotPoint end = snapshot;
            for (Range range : ranges) {
                if (range.header.cluster().equals(cluster) && range.continuesFrom(snapshot)) {
                    end = range.end(snapshot);
                }
            }
            return end;
        }
    }

    /** A range of consecutive intact entries. */
    private static final class Range {
        private final SegmentHeader header;
        private final List<TermStart> terms = new ArrayList<>();
        private @Nullable Entry configuration;
        private @Nullable Last last;

        private record Last(long index, long term, int crc, long clusterTimeMs, long wallTimeMs) {}

        Range(SegmentHeader header) {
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

        /**
         * Returns whether this range continues from the snapshot. If the range contains the
         * snapshot's last entry, this method compares only the terms, because the log scan has
         * already checked that entry's checksum against the snapshot.
         */
        boolean continuesFrom(@Nullable SnapshotPoint snapshot) {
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
