package io.raftctl.recover;

import io.raftctl.offline.DamageException;
import io.raftctl.offline.DirectoryException;
import io.raftctl.offline.StoppedDirectory;
import io.raftd.files.ByteMeters;
import io.raftd.protocol.ErrorCode;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.Identity;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.offline.OfflineReplica;
import io.raftd.storage.offline.StartPreview;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A summary of one stopped node's data directory, used to recover from a loss of quorum.
 *
 * @param dataDir the path of the directory on the node's host
 * @param damage the defects that prevent the node from starting, if any
 */
record Survivor(
        Replica replica,
        String dataDir,
        Vote vote,
        LogExtent log,
        Membership membership,
        List<String> damage) {

    /**
     * The node's identity.
     *
     * @param parent the old cluster from which this cluster was recovered or restored, or null if
     *     there is none
     * @param removed whether the node was removed from its cluster
     * @param rebuilding whether the node is rebuilding a lost log. Such a node may lack entries
     *     that it acknowledged, so it does not vote.
     */
    record Replica(
            String cluster,
            @Nullable Parent parent,
            String node,
            String disk,
            boolean removed,
            boolean rebuilding) {}

    /**
     * The node's hard state: its persisted term and vote.
     *
     * @param term the current term, or null if the hard state is lost
     * @param votedFor the vote in that term, or null if the node has not voted or the hard state is
     *     lost
     */
    record Vote(@Nullable Long term, @Nullable String votedFor) {}

    /**
     * The range of the node's log.
     *
     * @param firstIndex the first index of the log, or 0 if there is no log
     * @param last the last entry that can be replayed; damaged entries may follow it
     * @param snapshot the position of the newest valid snapshot, or null if there is none
     */
    record LogExtent(
            long firstIndex, Position last, @Nullable Position snapshot) {
        @Nullable
        Long snapshotIndex() {
            return snapshot == null ? null : snapshot.index();
        }
    }

    /**
     * The old cluster from which a new cluster was created. {@code index} and {@code term} identify
     * the last entry that was carried over.
     */
    record Parent(String cluster, long index, long term) {}

    /**
     * The position of a log entry.
     *
     * @param index the entry's index, or 0 if there is no entry
     * @param timeMs the creation time by the leader's clock, in milliseconds since the epoch
     */
    record Position(long index, long term, long timeMs) implements Comparable<Position> {
        /** Compares by term, then by index, as Raft does to find the more up-to-date log. */
        @Override
        public int compareTo(Position other) {
            return term == other.term
                    ? Long.compare(index, other.index)
                    : Long.compare(term, other.term);
        }
    }

    /** A member of a configuration. */
    record MemberInfo(String id, String address, String disk) {}

    /**
     * The node's newest configuration. If the node has no configuration, the lists are empty and
     * the index is 0.
     *
     * @param oldVoters the outgoing voters, or null if the configuration is not joint
     */
    record Membership(
            long index,
            List<MemberInfo> voters,
            List<MemberInfo> learners,
            @Nullable List<MemberInfo> oldVoters) {
        /**
         * Returns the sets of voters: two for a joint configuration, otherwise one. A quorum needs
         * a majority of each set.
         */
        List<List<MemberInfo>> halves() {
            return oldVoters == null ? List.of(voters) : List.of(voters, oldVoters);
        }

        Stream<MemberInfo> allVoters() {
            return halves().stream().flatMap(List::stream).distinct();
        }
    }

    String node() {
        return replica.node;
    }

    Position last() {
        return log.last;
    }

    /** Returns whether the directory is free of damage. */
    boolean isIntact() {
        return damage.isEmpty();
    }

    /**
     * Looks up this node in its own newest configuration. Returns null if the node is not listed.
     */
    @Nullable
    MemberInfo member() {
        return Stream.concat(membership.allVoters(), membership.learners.stream())
                .filter(this::is)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the member has this survivor's node id and disk id. */
    boolean is(MemberInfo member) {
        return member.id.equals(replica.node) && member.disk.equals(replica.disk);
    }

    /**
     * Reads and verifies a whole directory without changing it.
     *
     * @throws DamageException if the identity file is damaged
     * @throws DirectoryException if the directory is unreadable, is in use, or belongs to no
     *     cluster
     */
    static Survivor read(Path directory, ByteMeters meters) {
        StoppedDirectory.checkIsDataDirectory(directory);
        return StoppedDirectory.translated(directory, () -> {
            try (DiskFiles files = StoppedDirectory.openToRead(directory, meters)) {
                return read(directory, files);
            }
        });
    }

    private static Survivor read(Path directory, DiskFiles files) throws IOException {
        Identity identity = Identity.read(files);
        if (identity != null && identity.cluster() == null) {
            throw new DirectoryException(
                    ErrorCode.NOT_FOUND,
                    directory + " has no data: " + identity.node() + " never joined a cluster",
                    "survey the other nodes, and plan without this one");
        }
        OfflineReplica stored = OfflineReplica.read(StartPreview.withMostData(files));
        HardState hardState = stored.hardState();
        Snapshot snapshot = stored.snapshot();
        return new Survivor(
                replica(stored.identity()),
                directory.toRealPath().toString(),
                hardState == null
                        ? new Vote(null, null)
                        : new Vote(hardState.term(), Objects.toString(hardState.vote(), null)),
                new LogExtent(
                        stored.firstIndex(),
                        position(stored.end()),
                        snapshot == null ? null : position(snapshot.point())),
                membership(stored),
                stored.damage().stream().map(Defect::toString).toList());
    }

    private static Replica replica(Identity identity) {
        Identity.Parent parent = identity.parent();
        return new Replica(
                String.valueOf(identity.cluster()),
                parent == null
                        ? null
                        : new Parent(parent.cluster().toString(), parent.index(), parent.term()),
                identity.node(),
                identity.disk().toString(),
                identity.removed(),
                identity.rebuilding());
    }

    /** Returns the index, term and time of {@code point}, or all zeros if {@code point} is null. */
    static Position position(@Nullable SnapshotPoint point) {
        return point == null
                ? new Position(0, 0, 0)
                : new Position(point.index(), point.term(), point.wallTimeMs());
    }

    /** A node whose removal has begun counts as a learner, because it may have the only copy. */
    private static Membership membership(OfflineReplica stored) {
        SnapshotPoint end = stored.end();
        if (end == null) {
            return new Membership(0, List.of(), List.of(), null);
        }
        Configuration configuration = end.configuration();
        Configuration.Group old = configuration.old();
        List<Member> learners = new ArrayList<>(configuration.current().learners());
        ReplicaId self =
                new ReplicaId(stored.identity().node(), stored.identity().disk());
        if (configuration.member(self) == null
                && stored.address() != null
                && !stored.identity().removed()) {
            learners.add(new Member(self, stored.address()));
        }
        return new Membership(
                end.configurationIndex(),
                members(configuration.current().voters()),
                members(learners),
                old == null ? null : members(old.voters()));
    }

    private static List<MemberInfo> members(List<Member> members) {
        return members.stream()
                .map(member -> new MemberInfo(
                        member.replica().node(),
                        member.address(),
                        member.replica().disk().toString()))
                .toList();
    }
}
