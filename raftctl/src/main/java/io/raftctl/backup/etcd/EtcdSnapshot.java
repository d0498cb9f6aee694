package io.raftctl.backup.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.raftctl.cli.Failure;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.files.BoltFile;
import io.raftctl.storage.files.BoltFile.Extent;
import io.raftctl.storage.files.MemoryException;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.StoredLease;
import io.raftd.etcd.wire.StoredRole;
import io.raftd.etcd.wire.StoredUser;
import io.raftd.files.ByteMeters;
import io.raftd.files.FileProblem;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * The keys, leases, users and roles in a database of etcd.
 *
 * <p>The bucket {@code key} has a record for each change that is not compacted, in the order of the
 * revisions. Memory holds only the name of each present key, and the place of its last change.
 */
final class EtcdSnapshot implements KeySource {
    /** A revision is stored as its number, an underscore, and the number of the change in it. */
    private static final int REVISION_BYTES = 17;

    /** The byte after the revision of a deletion. */
    private static final byte TOMBSTONE = 't';

    private final String name;
    private final BoltFile file;
    private final Map<byte[], Extent> index = new TreeMap<>(Arrays::compareUnsigned);
    private final Map<Long, Long> leases = new TreeMap<>();
    private final AccountList.Builder accounts = AccountList.newBuilder();
    private long compacted;
    private long revision = 1;

    private EtcdSnapshot(String name, BoltFile file) {
        this.name = name;
        this.file = file;
    }

    /**
     * Verifies the whole file, and notes the keys in a range. The channel must stay open.
     *
     * @throws DamageException if the file is damaged
     */
    static EtcdSnapshot read(String name, FileChannel channel, KeyRange range, ByteMeters meters) {
        try {
            EtcdSnapshot snapshot = new EtcdSnapshot(name, new BoltFile(name, channel));
            try {
                snapshot.load(range, meters);
            } finally {
                snapshot.checkUnchanged();
            }
            return snapshot;
        } catch (IOException e) {
            throw unreadable(name, e);
        } catch (OutOfMemoryError e) {
            throw MemoryException.heapIsFull();
        }
    }

    private void load(KeyRange range, ByteMeters meters) throws IOException {
        if (file.hasChecksum()) {
            file.verify(pass(meters, "Verifying"));
        }
        LongConsumer reading = pass(meters, "Reading");
        file.forEach("key", (key, value, place) -> {
            addChange(range, key, value, place);
            reading.accept(file.visitedBytes());
        });
        // A compaction may have removed the newest change, if that was a deletion.
        file.forEach("meta", (key, value, place) -> {
            if (text(key).endsWith("CompactRev")) {
                compacted = Math.max(compacted, revision(value, place));
                revision = Math.max(revision, compacted);
            }
        });
        file.forEach("lease", (key, value, place) -> addLease(value, place));
        file.forEach("auth", (key, value, place) -> {
            if (text(key).equals("authEnabled")) {
                accounts.setEnabled(!value.equals(ByteBuffer.allocate(1)));
            }
        });
        file.forEach(
                "authUsers",
                (key, value, place) -> accounts.addUsers(
                        EtcdAccounts.user(parse(StoredUser.parser(), value, place))));
        file.forEach(
                "authRoles",
                (key, value, place) -> accounts.addRoles(
                        EtcdAccounts.role(parse(StoredRole.parser(), value, place))));
    }

    private static String text(byte[] key) {
        return new String(key, ISO_8859_1);
    }

    private long revision(ByteBuffer stored, Extent place) {
        if (stored.limit() < REVISION_BYTES
                || stored.get(Long.BYTES) != '_'
                || stored.getLong(0) < 0
                || stored.getLong(0) > RestoreStep.MAX_REVISION) {
            throw file.damaged(place.offset(), "the record has no valid revision");
        }
        return stored.getLong(0);
    }

    private void addChange(KeyRange range, byte[] stored, ByteBuffer value, Extent place) {
        long changedAt = revision(ByteBuffer.wrap(stored), place);
        revision = Math.max(revision, changedAt);
        if (!value.hasRemaining()) {
            // 'etcdutl snapshot restore --bump-revision' raises the revision with an empty record.
            return;
        }
        KeyValuePair pair = parse(KeyValuePair.parser(), value, place);
        byte[] key = pair.getKey().toByteArray();
        if (stored.length > REVISION_BYTES && stored[REVISION_BYTES] == TOMBSTONE) {
            index.remove(key);
        } else if (key.length == 0
                || pair.getModRevision() != changedAt
                || pair.getCreateRevision() < 1
                || pair.getCreateRevision() > changedAt
                || pair.getVersion() < 1) {
            throw file.damaged(
                    place.offset(), "the key at revision " + changedAt + " is not valid");
        } else if (range.contains(key)) {
            index.put(key, place);
        }
    }

    private void addLease(ByteBuffer value, Extent place) {
        StoredLease lease = parse(StoredLease.parser(), value, place);
        long seconds = lease.getTtlSeconds();
        if (lease.getId() == 0 || seconds < 1 || seconds > MvccCommand.MAX_TTL_MS / 1000) {
            throw file.damaged(place.offset(), "the lease has an invalid id or TTL");
        }
        leases.put(lease.getId(), seconds * 1000);
    }

    private <T> T parse(Parser<T> parser, ByteBuffer value, Extent place) {
        try {
            return parser.parseFrom(value);
        } catch (InvalidProtocolBufferException e) {
            throw file.damaged(place.offset(), "the record cannot be decoded");
        }
    }

    /** A file that etcd still writes to may look damaged, or valid with the wrong keys. */
    private void checkUnchanged() throws IOException {
        if (file.hasChanged()) {
            throw new Failure(ErrorCode.FAILED, name + " changed while it was being read")
                    .withNext("stop etcd, or import from it with --endpoints");
        }
    }

    /** Begins a pass over the file. The result takes the number of bytes so far. */
    private LongConsumer pass(ByteMeters meters, String activity) {
        LongConsumer meter = meters.begin(activity, file.size());
        long[] before = {0};
        return done -> {
            meter.accept(done - before[0]);
            before[0] = done;
        };
    }

    private static Failure unreadable(String name, IOException e) {
        Failure.checkInterrupted();
        return new Failure(ErrorCode.FAILED, "cannot read " + name + ": " + FileProblem.reason(e))
                .withNext("check the file and its permissions");
    }

    /** Returns whether this is a backup, and not the working file of a member. */
    boolean hasChecksum() {
        return file.hasChecksum();
    }

    long compacted() {
        return compacted;
    }

    boolean lacksMetaPage() {
        return file.lacksMetaPage();
    }

    /** Returns each lease's time to live, in milliseconds. */
    Map<Long, Long> leases() {
        return Collections.unmodifiableMap(leases);
    }

    AccountList accounts() {
        return accounts.build();
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public KeySource latest() {
        return this;
    }

    @Override
    public long count() {
        return index.size();
    }

    @Override
    public long ttlMs(long lease) {
        return leases.getOrDefault(lease, 0L);
    }

    @Override
    public boolean isProtected() {
        return accounts.getEnabled();
    }

    @Override
    public KeyCursor<KeyValue> keys() {
        Iterator<Extent> places = index.values().iterator();
        return new KeyCursor<>(last -> {
            try {
                if (places.hasNext()) {
                    return new KeyCursor.Page<>(List.of(item(places.next())), true);
                }
                checkUnchanged();
                return new KeyCursor.Page<>(List.of(), false);
            } catch (IOException e) {
                throw unreadable(name, e);
            }
        });
    }

    /** Returns whether the history that is not compacted has this very change. */
    boolean hasChange(KeyValue change) {
        boolean[] found = {false};
        try {
            file.reopened().forEach("key", (key, value, place) -> {
                if (revision(ByteBuffer.wrap(key), place) == change.getModRevision()) {
                    found[0] |= EtcdSource.item(parse(KeyValuePair.parser(), value, place))
                            .equals(change);
                }
            });
        } catch (IOException e) {
            throw unreadable(name, e);
        }
        return found[0];
    }

    /** In etcd, a key whose lease is missing never expires. */
    private KeyValue item(Extent place) throws IOException {
        KeyValue item;
        try {
            item = EtcdSource.item(parse(KeyValuePair.parser(), file.read(place), place));
        } catch (DamageException e) {
            checkUnchanged();
            throw e;
        }
        return item.getLease() == 0 || leases.containsKey(item.getLease())
                ? item
                : item.toBuilder().clearLease().build();
    }
}
