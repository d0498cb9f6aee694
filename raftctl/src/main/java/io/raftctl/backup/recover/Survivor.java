package io.raftctl.backup.recover;

import io.raftctl.storage.DamageException;
import io.raftctl.storage.DirectoryException;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.StoppedDirectory;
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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A summary of one stopped node's data directory, used to recover from a loss of quorum.
 * {@code raftctl recover survey} prints it as a survey, which {@code raftctl recover plan} reads.
 * The components are the keys of that file, so their names and their order must not change.
 *
 * @param parent the old cluster from which this cluster was recovered or restored, if any
 * @param address the address of {@link #member}
 * @param dataDir the path of the directory on the node's host
 * @param removed whether the node was removed from its cluster
 * @param rebuilding whether the node is rebuilding a lost log. Such a node may lack entries that it
 *     acknowledged, so it does not vote.
 * @param term the current term, or null if the hard state is lost
 * @param firstIndex the first index of the log, or 0 if there is no log
 * @param lastIndex the last entry that can be replayed, or 0. Damaged entries may follow it.
 * @param snapshotIndex the index of the newest valid snapshot, if any
 * @param configIndex the index of the newest configuration, or 0 if there is none
 * @param oldVoters the outgoing voters, or null if the configuration is not joint
 * @param damage the defects that prevent the node from starting, if any
 */
record Survivor(
        String clusterId,
        @Nullable Parent parent,
        String node,
        String diskId,
        @Nullable String address,
        String dataDir,
        boolean removed,
        boolean rebuilding,
        @Nullable Long term,
        @Nullable String votedFor,
        long firstIndex,
        long lastIndex,
        long lastTerm,
        @Nullable Instant lastTime,
        @Nullable Long snapshotIndex,
        @Nullable Long snapshotTerm,
        @Nullable Instant snapshotTime,
        long configIndex,
        boolean joint,
        List<MemberInfo> voters,
        List<MemberInfo> learners,
        @Nullable List<MemberInfo> oldVoters,
        boolean damaged,
        List<String> damage) {
    private static final String KIND = "survey";

    /**
     * The old cluster from which a new cluster was created. {@code index} and {@code term} identify
     * the last entry that was carried over.
     */
    record Parent(String clusterId, long index, long term) {}

    /** A member of a configuration. */
    record MemberInfo(String id, String address, String diskId) {}

    /** Reads a survey, or fails as described at {@link ChecksummedJson#decode}. */
    static Survivor read(InputFile survey) {
        return ChecksummedJson.decode(KIND, survey, fields -> fields.as(Survivor.class));
    }

    /** Returns the text of the survey. */
    String encode() {
        return ChecksummedJson.encode(KIND, this);
    }

    /**
     * Returns the sets of voters: two for a joint configuration, otherwise one. A quorum needs a
     * majority of each set.
     */
    List<List<MemberInfo>> halves() {
        return oldVoters == null ? List.of(voters) : List.of(voters, oldVoters);
    }

    Stream<MemberInfo> allVoters() {
        return halves().stream().flatMap(List::stream).distinct();
    }

    /**
     * Looks up this node in its own newest configuration. Returns null if the node is not listed.
     */
    @Nullable
    MemberInfo member() {
        return address == null ? null : new MemberInfo(node, address, diskId);
    }

    /** Returns whether the member has this survivor's node id and disk id. */
    boolean is(MemberInfo member) {
        return member.id.equals(node) && member.diskId.equals(diskId);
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
                    "survey the other nodes, and create the plan without this one");
        }
        return of(OfflineReplica.read(StartPreview.withMostData(files)), directory.toRealPath());
    }

    private static Survivor of(OfflineReplica stored, Path directory) {
        Identity identity = stored.identity();
        Identity.Parent parent = identity.parent();
        HardState hardState = stored.hardState();
        Snapshot snapshot = stored.snapshot();
        SnapshotPoint end = stored.end();
        ReplicaId self = new ReplicaId(identity.node(), identity.disk());
        List<Member> voters =
                end == null ? List.of() : end.configuration().current().voters();
        Configuration.Group old = end == null ? null : end.configuration().old();
        List<Member> learners =
                end == null ? List.of() : learners(stored, self, end.configuration());
        String address = Stream.of(voters, old == null ? List.<Member>of() : old.voters(), learners)
                .flatMap(List::stream)
                .filter(member -> member.replica().equals(self))
                .map(Member::address)
                .findFirst()
                .orElse(null);
        return new Survivor(
                String.valueOf(identity.cluster()),
                parent == null
                        ? null
                        : new Parent(parent.cluster().toString(), parent.index(), parent.term()),
                identity.node(),
                identity.disk().toString(),
                address,
                directory.toString(),
                identity.removed(),
                identity.rebuilding(),
                hardState == null ? null : hardState.term(),
                hardState == null ? null : Objects.toString(hardState.vote(), null),
                stored.firstIndex(),
                end == null ? 0 : end.index(),
                end == null ? 0 : end.term(),
                end == null ? null : Instant.ofEpochMilli(end.wallTimeMs()),
                snapshot == null ? null : snapshot.index(),
                snapshot == null ? null : snapshot.term(),
                snapshot == null ? null : Instant.ofEpochMilli(snapshot.point().wallTimeMs()),
                end == null ? 0 : end.configurationIndex(),
                old != null,
                members(voters),
                members(learners),
                old == null ? null : members(old.voters()),
                !stored.damage().isEmpty(),
                stored.damage().stream().map(Defect::toString).toList());
    }

    /** A node whose removal has begun counts as a learner, because it may have the only copy. */
    private static List<Member> learners(
            OfflineReplica stored, ReplicaId self, Configuration configuration) {
        List<Member> learners = new ArrayList<>(configuration.current().learners());
        if (configuration.member(self) == null
                && stored.address() != null
                && !stored.identity().removed()) {
            learners.add(new Member(self, stored.address()));
        }
        return learners;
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
