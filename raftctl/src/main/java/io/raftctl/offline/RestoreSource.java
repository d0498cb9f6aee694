package io.raftctl.offline;

import io.raftctl.offline.SnapshotFile.Contents;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Pair;

import java.util.List;
import java.util.function.Consumer;

/**
 * A verified snapshot file that is being restored into a running cluster. This class reads the
 * file's keys in batches that can be sent to the cluster.
 */
public final class RestoreSource {
    private final RewindableFile file;
    private final Contents contents;
    private final RestoreTotals totals;

    private RestoreSource(RewindableFile file, Contents contents, RestoreTotals totals) {
        this.file = file;
        this.contents = contents;
        this.totals = totals;
    }

    /**
     * Reads and verifies the whole file in constant memory.
     *
     * @throws DamageException if the file is corrupt
     * @throws DirectoryException if the file is unreadable
     */
    public static RestoreSource read(RewindableFile file) {
        RestoreTotals totals = new RestoreTotals();
        Contents contents = SnapshotFile.read(file, item -> {
            if (item.lease() == 0) {
                totals.add(item.key(), item.value());
            }
        });
        return new RestoreSource(file, contents, totals);
    }

    public Contents contents() {
        return contents;
    }

    /** Returns the number of keys to restore, which excludes expiring keys (keys with a lease). */
    public long keys() {
        return totals.items();
    }

    /** Returns the size of all keys and values, plus a fixed overhead per key. */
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
     * Reads the file again and passes all keys to the consumer, in batches that a cluster accepts.
     *
     * @throws DamageException if the file has changed since it was verified
     * @throws DirectoryException if the file is unreadable
     */
    public void forEachBatch(Consumer<List<Pair>> consumer) {
        forEachBatch(consumer, key -> {});
    }

    /** Also passes the keys that no batch has, because they expire. */
    public void forEachBatch(Consumer<List<Pair>> consumer, Consumer<byte[]> expiring) {
        RestoreBatches batches = new RestoreBatches(consumer);
        Contents again = SnapshotFile.read(file, item -> {
            if (item.lease() == 0) {
                batches.add(new Pair(item.key(), item.value()));
            } else {
                expiring.accept(item.key());
            }
        });
        if (!again.equals(contents)) {
            throw file.modified();
        }
        batches.flush();
    }
}
