package io.raftctl.storage.past;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import io.raftctl.cli.Globals;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.DirectoryException;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.LeaseTimes;
import io.raftctl.storage.files.RestoreBatches;
import io.raftctl.storage.files.RestoreRule.Kind;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.files.SnapshotFile;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.keys.KeyTally;
import io.raftd.keys.KeyRange;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeyValue;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A range of keys in a verified snapshot file that is being restored into a running cluster. Each
 * step of the restore reads the file again, and throws {@link DamageException} if it has changed.
 */
public final class RestoreSource {
    /** How many keys the JSON of a restore names for each reason to leave keys out. */
    public static final int NAMED_KEYS = 1000;

    private final Globals globals;
    private final RewindableFile file;
    private final KeyRange range;
    private final LeaseTimes leases;
    private final SnapshotFile verified;
    private final Contents contents;
    private final RestoreTotals totals = new RestoreTotals();
    private final KeyTally skipped = new KeyTally(NAMED_KEYS);
    private final long startMs;
    private long expiringKeys;
    private long expiringBytes;
    private @Nullable Item largestExpiring;

    private RestoreSource(Globals globals, RewindableFile file, KeyRange range) throws IOException {
        this.globals = globals;
        this.file = file;
        this.range = range;
        startMs = globals.machine().currentTimeMillis();
        leases = new LeaseTimes(RewindableFile.scratch(globals.console().environment()));
        verified = SnapshotFile.open(file.input().name(), file.rewind(), leases);
        for (Item item = verified.next(); item != null; item = verified.next()) {
            if (range.contains(item.key())) {
                count(item);
            }
        }
        contents = verified.end();
    }

    /**
     * Reads and verifies the whole file in constant memory.
     *
     * @throws DamageException if the file is corrupt
     * @throws DirectoryException if the file is unreadable
     */
    public static RestoreSource read(Globals globals, RewindableFile file, KeyRange range) {
        try {
            return new RestoreSource(globals, file, range);
        } catch (IOException e) {
            throw file.input().unreadable(SnapshotFile.KIND, e);
        }
    }

    private void count(Item item) {
        Kind kind = Kind.of(unsafeWrap(item.key()), item.lease());
        if (kind == Kind.PERMANENT) {
            totals.add(item.key(), item.value());
        } else if (kind.aged(verified.deadlineMs(item.lease(), startMs), startMs) == Kind.ABSENT) {
            skipped.add(unsafeWrap(item.key()));
        } else {
            expiringKeys++;
            expiringBytes += RestoreTotals.bytes(item.key(), item.value().length, item.lease())
                    + (leases.addKey(item.lease()) ? LeaseTable.LEASE_BYTES : 0);
            if (largestExpiring == null || item.bytes() > largestExpiring.bytes()) {
                largestExpiring = item;
            }
        }
    }

    public InputFile input() {
        return file.input();
    }

    public Contents contents() {
        return contents;
    }

    /** Returns the users, with the hashes of their passwords, and the roles. */
    public AccountList accounts() {
        return verified.accounts();
    }

    /** Returns the number of keys to restore. */
    public long keys() {
        return totals.items() + expiringKeys;
    }

    /** Returns how many of those keys expire. */
    public long expiringKeys() {
        return expiringKeys;
    }

    public @Nullable Item largestExpiring() {
        return largestExpiring;
    }

    /** Returns the keys that count as missing, because they are locks or have expired. */
    public KeyTally skipped() {
        return skipped;
    }

    /** Returns the totals of the permanent keys, which a whole restore announces. */
    public RestoreTotals totals() {
        return totals;
    }

    /** Returns the space that all keys to restore take in the state. */
    public long stateBytes() {
        return totals.bytes() + expiringBytes;
    }

    /** Returns a key of the file as it would come back now, or null if it counts as missing. */
    public @Nullable OldKey old(KeyValue item) {
        long lease = item.getLease();
        if (lease == 0) {
            return OldKey.permanent(item.getKey(), item.getValue());
        }
        long deadlineMs = verified.deadlineMs(lease, startMs);
        long group = leases.isShared(lease) ? lease : 0;
        return Kind.of(item).aged(deadlineMs, globals.machine().currentTimeMillis()) == Kind.ABSENT
                ? null
                : new OldKey(item.getKey(), item.getValue(), deadlineMs, group);
    }

    /** Lets {@code reader} take all keys of the range. */
    public void readKeys(Consumer<KeyCursor<KeyValue>> reader) {
        readAgain(again -> reader.accept(new BackupKeys(globals, input(), again).keys(range)));
    }

    /** Passes on the permanent keys, in batches that a cluster accepts. */
    public void forEachBatch(Consumer<List<Pair>> consumer) {
        RestoreBatches batches = new RestoreBatches(consumer);
        readAgain(again -> {
            for (Item item = again.next(); item != null; item = again.next()) {
                if (item.lease() == 0) {
                    batches.add(new Pair(item.key(), item.value()));
                }
            }
        });
        batches.flush();
    }

    private interface Pass {
        void read(SnapshotFile again) throws IOException;
    }

    private void readAgain(Pass pass) {
        try {
            SnapshotFile again = SnapshotFile.open(input().name(), file.rewind());
            pass.read(again);
            if (!again.end().equals(contents)) {
                throw file.modified();
            }
        } catch (IOException e) {
            throw input().unreadable(SnapshotFile.KIND, e);
        }
    }
}
