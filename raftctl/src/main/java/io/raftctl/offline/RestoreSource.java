package io.raftctl.offline;

import io.raftctl.offline.SnapshotFile.Contents;
import io.raftd.accounts.Accounts;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeyPermission;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * A verified snapshot file that is being restored into a running cluster. It reads the file's keys
 * again for each step of the restore.
 */
public final class RestoreSource {
    /** Receives the keys of the file in their order. */
    public interface Visitor {
        default void permanent(Item item) {}

        default void expiring(Item item, long deadlineMs) {}

        /** Receives a key that is not restored, because it is a lock or has expired. */
        default void skipped(Item item) {}
    }

    private final RewindableFile file;
    private final SnapshotFile verified;
    private final Contents contents;
    private final RestoreTotals totals = new RestoreTotals();

    /** Decides which keys have expired, so that all steps agree on that. */
    private final long startMs = System.currentTimeMillis();

    private long expiringKeys;

    private RestoreSource(RewindableFile file, Path scratch) throws IOException {
        this.file = file;
        verified = SnapshotFile.open(file.input().name(), file.rewind(), new LeaseTimes(scratch));
        contents = visit(verified, new Visitor() {
            @Override
            public void permanent(Item item) {
                totals.add(item.key(), item.value());
            }

            @Override
            public void expiring(Item item, long deadlineMs) {
                expiringKeys++;
            }
        });
    }

    /**
     * Reads and verifies the whole file in constant memory.
     *
     * @param scratch the directory for temporary files
     * @throws DamageException if the file is corrupt
     * @throws DirectoryException if the file is unreadable
     */
    public static RestoreSource read(RewindableFile file, Path scratch) {
        try {
            return new RestoreSource(file, scratch);
        } catch (IOException e) {
            throw file.input().unreadable(SnapshotFile.KIND, e);
        }
    }

    private Contents visit(SnapshotFile snapshot, Visitor visitor) throws IOException {
        for (Item item = snapshot.next(); item != null; item = snapshot.next()) {
            if (item.lease() == 0) {
                visitor.permanent(item);
                continue;
            }
            long deadlineMs = verified.deadlineMs(item.lease(), startMs);
            if (deadlineMs <= startMs || Expiry.isLock(item.key(), item.lease())) {
                visitor.skipped(item);
            } else {
                visitor.expiring(item, deadlineMs);
            }
        }
        return snapshot.end();
    }

    public Contents contents() {
        return contents;
    }

    /** Returns the users, with the hashes of their passwords, and the roles. */
    public AccountList accounts() {
        Accounts saved = verified.accounts();
        AccountList.Builder list = AccountList.newBuilder().setEnabled(saved.isEnabled());
        saved.users()
                .forEach((name, user) -> list.addUsersBuilder()
                        .setName(name)
                        .addAllRoles(user.roles())
                        .setPasswordHash(user.hash()));
        saved.roles().forEach((name, permissions) -> {
            AccountList.Role.Builder role = list.addRolesBuilder().setName(name);
            permissions.forEach(each -> role.addPermissionsBuilder()
                    .setType(KeyPermission.Type.valueOf(each.type().name()))
                    .setKeys(Txns.span(each.keys())));
        });
        return list.build();
    }

    /** Returns the number of keys to restore. */
    public long keys() {
        return totals.items() + expiringKeys;
    }

    /** Returns how many of those keys expire. */
    public long expiringKeys() {
        return expiringKeys;
    }

    /** Returns the size of the permanent keys and their values, plus a fixed overhead per key. */
    public long bytes() {
        return totals.bytes();
    }

    /** Returns the largest value of {@link #bytes()} that a cluster accepts. */
    public static long maxBytes() {
        return RestoreStep.MAX_BYTES;
    }

    /** Returns what the restore announces. */
    public RestoreTotals totals() {
        return totals;
    }

    /**
     * Reads the file again.
     *
     * @throws DamageException if the file has changed since it was verified
     * @throws DirectoryException if the file is unreadable
     */
    public void forEach(Visitor visitor) {
        try {
            if (!visit(SnapshotFile.open(file.input().name(), file.rewind()), visitor)
                    .equals(contents)) {
                throw file.modified();
            }
        } catch (IOException e) {
            throw file.input().unreadable(SnapshotFile.KIND, e);
        }
    }

    /** Passes on the permanent keys, in batches that a cluster accepts. */
    public void forEachBatch(Consumer<List<Pair>> consumer) {
        RestoreBatches batches = new RestoreBatches(consumer);
        forEach(new Visitor() {
            @Override
            public void permanent(Item item) {
                batches.add(new Pair(item.key(), item.value()));
            }
        });
        batches.flush();
    }
}
