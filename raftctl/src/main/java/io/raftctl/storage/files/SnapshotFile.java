package io.raftctl.storage.files;

import com.google.protobuf.ByteString;
import io.raftctl.storage.DamageException;
import io.raftd.accounts.Accounts;
import io.raftd.kv.StateReader;
import io.raftd.kv.StateSummary;
import io.raftd.kv.command.Item;
import io.raftd.protocol.Txns;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeyPermission;
import io.raftd.protocol.wire.SnapshotFileInfo;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import io.raftd.storage.snapshot.SnapshotChecksums;
import io.raftd.storage.snapshot.SnapshotHeader;
import io.raftd.storage.snapshot.SnapshotReader;
import io.raftd.text.Step;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot file from disk or from a stream, key by key and in constant memory. A key is
 * handed out only after the checksums of its blocks have matched. The checks of the whole file
 * follow in {@link #end}.
 *
 * <p>Damage causes a {@link DamageException}. An IOException means that reading has failed.
 */
public final class SnapshotFile {
    public static final String KIND = "snapshot";

    static final String ANOTHER_COPY = "copy the file again, or use another backup";

    /** What the start of a file says. The fields are those of {@link Contents}. */
    public record Header(String clusterId, long index, long timeMs) {}

    /** A member of the cluster at the snapshot's index. */
    public record MemberInfo(String id, String address, String diskId, boolean voter) {}

    /**
     * The summary of a valid snapshot file.
     *
     * @param index the index of the last entry applied to the state
     * @param leaseMs the duration of the read lease, or null if the read lease is off
     * @param timeMs the creation time of the last entry by the leader's clock, in milliseconds
     *     since the epoch
     * @param keys the number of keys
     * @param sessions the number of client sessions
     * @param authentication whether authentication is on
     * @param revision the store's revision
     * @param checksum the SHA-256 of the whole file, in hexadecimal; empty if it was not computed
     * @param version the version of the file format
     */
    public record Contents(
            long index,
            long term,
            String clusterId,
            List<MemberInfo> members,
            @Nullable Long leaseMs,
            long timeMs,
            long keys,
            long sessions,
            int users,
            int roles,
            boolean authentication,
            long revision,
            long stateBytes,
            long fileBytes,
            String checksum,
            int version) {
        /** Returns these contents for a file of this size, which is smaller if it is compressed. */
        public Contents storedIn(long bytes) {
            return new Contents(
                    index,
                    term,
                    clusterId,
                    members,
                    leaseMs,
                    timeMs,
                    keys,
                    sessions,
                    users,
                    roles,
                    authentication,
                    revision,
                    stateBytes,
                    bytes,
                    checksum,
                    version);
        }
    }

    private final String name;
    private final SnapshotReader reader;
    private final StateReader state;
    private @Nullable StateSummary summary;
    private @Nullable LeaseTimes leases;

    /** Begins to read the state of a file with this header. */
    interface Opener {
        StateReader open(SnapshotHeader header, InputStream state) throws IOException;
    }

    private SnapshotFile(String name, InputStream in, boolean hashes, Opener opener)
            throws IOException {
        this.name = name;
        reader = new SnapshotReader(in, hashes);
        state = reader.parsePart(part -> opener.open(reader.header(), part));
    }

    /** Returns whether the stream starts like a snapshot. The stream keeps its position. */
    public static boolean isSnapshot(BufferedInputStream in) throws IOException {
        in.mark(Long.BYTES);
        byte[] start = in.readNBytes(Long.BYTES);
        in.reset();
        return start.length == Long.BYTES && SnapshotHeader.matchesMagic(start, start.length);
    }

    /**
     * Reads and verifies the whole file in constant memory.
     *
     * @throws DamageException if the file is corrupt
     * @throws DirectoryException if the file is missing or unreadable
     */
    public static Contents read(InputFile file) {
        try (InputStream in = file.open()) {
            Contents contents = read(file.name(), in);
            boolean stored = !InputFile.isStream(file.path()) && Files.isRegularFile(file.path());
            return stored ? contents.storedIn(Files.size(file.path())) : contents;
        } catch (IOException e) {
            throw file.unreadable(KIND, e);
        }
    }

    /**
     * Works like {@link #read(InputFile)}, but reads from a stream.
     *
     * @param name the file's name in error messages
     * @throws IOException if reading the stream fails
     */
    public static Contents read(String name, InputStream in) throws IOException {
        return open(name, in).end();
    }

    /** Reads up to the first key. The caller must close the stream. */
    public static SnapshotFile open(String name, InputStream in) throws IOException {
        return open(name, in, true, (_, state) -> StateReader.open(state));
    }

    /** Also notes what {@link #deadlineMs} needs, in an empty table. */
    public static SnapshotFile open(String name, InputStream in, LeaseTimes leases)
            throws IOException {
        try {
            SnapshotFile file = open(
                    name, in, true, (_, state) -> StateReader.openWithLeases(state, leases::add));
            file.leases = leases;
            return file;
        } finally {
            leases.seal();
        }
    }

    /** Returns the header of a file, or null if it does not start with a valid one. */
    public static @Nullable Header header(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            SnapshotHeader header = new SnapshotReader(Gzip.unpacked(file.toString(), in)).header();
            return new Header(
                    header.cluster().toString(),
                    header.point().index(),
                    header.point().wallTimeMs());
        } catch (DamagedSnapshotException | DamageException e) {
            return null;
        }
    }

    /**
     * Works like {@link #open(String, InputStream)}, but {@code opener} begins the state. See
     * {@link SnapshotReader} for {@code hashes}.
     */
    static SnapshotFile open(String name, InputStream in, boolean hashes, Opener opener)
            throws IOException {
        PushbackInputStream peeked =
                new PushbackInputStream(Gzip.unpacked(name, in), BoltFile.START_BYTES);
        byte[] start = peeked.readNBytes(BoltFile.START_BYTES);
        peeked.unread(start);
        if (start.length == 0) {
            throw new DamageException(name + " is empty", List.of(), ANOTHER_COPY);
        }
        if (BoltFile.startsLike(start)) {
            throw new DamageException(
                    name + " is an etcd backup, not a raftd backup",
                    List.of(),
                    List.of(Step.of("start a new cluster, and load the file with")
                            .command("import", "etcd", "--file", "FILE")));
        }
        if (start[0] == '{') {
            throw new DamageException(
                    name + " looks like JSON, not a snapshot",
                    List.of(),
                    List.of(Step.note("if 'raftctl kv export' wrote the file, load it with")
                            .command("kv", "import", "FILE")));
        }
        try {
            return new SnapshotFile(name, peeked, hashes, opener);
        } catch (DamagedSnapshotException e) {
            if (SnapshotHeader.matchesMagic(start, start.length)) {
                throw damaged(name, e);
            }
            throw new DamageException(
                    name + " is not a backup, or is encrypted or compressed",
                    damaged(name, e).details(),
                    "decrypt or decompress the file first; raftctl can decompress only gzip");
        }
    }

    static DamageException damaged(String name, DamagedSnapshotException e) {
        return new DamageException(
                name + (e.offset() == 0 ? " is not a valid snapshot file" : " is damaged"),
                List.of("offset " + e.offset() + ": " + e.reason()),
                ANOTHER_COPY);
    }

    public String clusterId() {
        return reader.header().cluster().toString();
    }

    /** Returns the store's revision. */
    public long revision() {
        return state.revision();
    }

    /**
     * Returns when a lease ends unless it is renewed, in milliseconds since 1970. The time since
     * the file's last entry counts.
     */
    public long deadlineMs(long lease, long nowMs) {
        Long remainingMs = Objects.requireNonNull(leases).get(lease);
        return remainingMs == null
                ? 0
                : Math.min(nowMs, header().point().wallTimeMs()) + remainingMs;
    }

    /** Returns the users, with the hashes of their passwords, and the roles. */
    public AccountList accounts() {
        Accounts saved = state.accounts();
        AccountList.Builder list = AccountList.newBuilder().setEnabled(saved.isEnabled());
        saved.users()
                .forEach((user, details) -> list.addUsersBuilder()
                        .setName(user)
                        .addAllRoles(details.roles())
                        .setPasswordHash(details.hash()));
        saved.roles().forEach((role, permissions) -> {
            AccountList.Role.Builder added = list.addRolesBuilder().setName(role);
            permissions.forEach(each -> added.addPermissionsBuilder()
                    .setType(KeyPermission.Type.valueOf(each.type().name()))
                    .setKeys(Txns.span(each.keys())));
        });
        return list.build();
    }

    /** Returns the next key in byte order, or null after the last one. */
    public @Nullable Item next() throws IOException {
        try {
            return reader.parsePart(in -> Optional.ofNullable(state.next())).orElse(null);
        } catch (DamagedSnapshotException e) {
            throw damaged(name, e);
        }
    }

    /** Verifies the rest of the file. */
    public Contents end() throws IOException {
        try {
            summary = reader.parse(in -> endOfState());
            return contents(summary, reader.end());
        } catch (DamagedSnapshotException e) {
            throw damaged(name, e);
        }
    }

    /** Describes the file to a node. {@code contents} is the result of {@link #end}. */
    public SnapshotFileInfo describe(Contents contents) {
        SnapshotPoint end = header().point();
        return SnapshotFileInfo.newBuilder()
                .setCluster(Uuids.bytes(header().cluster()))
                .setBytes(contents.fileBytes())
                .setDigest(contents.checksum())
                .setIndex(end.index())
                .setTerm(end.term())
                .setChain(end.chain())
                .setClusterTimeMs(end.clusterTimeMs())
                .setWallTimeMs(end.wallTimeMs())
                .setConfigurationIndex(end.configurationIndex())
                .setConfiguration(
                        ByteString.copyFrom(ConfigurationCodec.encode(end.configuration())))
                .build();
    }

    /** See {@link StateReader#whyUnfitForReplica}. */
    public @Nullable String whyUnfitForReplica() {
        return state.whyUnfitForReplica();
    }

    SnapshotHeader header() {
        return reader.header();
    }

    /** Call this after {@link #end}. */
    SnapshotChecksums checksums() {
        return reader.checksums();
    }

    /** Returns the summary of the state. Call this after {@link #end}. */
    StateSummary summary() {
        return Objects.requireNonNull(summary);
    }

    private Contents contents(StateSummary summary, Snapshot snapshot) {
        Configuration configuration = snapshot.point().configuration();
        return new Contents(
                snapshot.index(),
                snapshot.term(),
                clusterId(),
                members(configuration),
                configuration.lease() == null ? null : configuration.lease().durationMs(),
                snapshot.point().wallTimeMs(),
                summary.items(),
                summary.sessions(),
                state.accounts().users().size(),
                state.accounts().roles().size(),
                state.accounts().isEnabled(),
                summary.revision(),
                reader.stateBytes(),
                snapshot.bytes(),
                snapshot.digest(),
                SnapshotHeader.VERSION);
    }

    private StateSummary endOfState() throws IOException {
        StateSummary summary = state.end();
        long index = reader.header().point().index();
        if (summary.appliedIndex() != index) {
            throw new IOException("the state ends at index " + summary.appliedIndex()
                    + ", but the header says " + index);
        }
        return summary;
    }

    private static List<MemberInfo> members(Configuration configuration) {
        return configuration.members().stream()
                .map(member -> member(member, configuration.isVoter(member.replica())))
                .toList();
    }

    private static MemberInfo member(Member member, boolean voter) {
        return new MemberInfo(
                member.replica().node(),
                member.address(),
                member.replica().disk().toString(),
                voter);
    }
}
