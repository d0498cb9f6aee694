package io.raftctl.offline;

import io.raftctl.offline.SnapshotFile.Contents;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Pair;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A verified snapshot file that is being restored into a running cluster. This class reads the
 * file's keys in batches that can be sent to the cluster.
 */
public final class RestoreSource {
    private final RewindableFile file;
    private final Contents contents;
    private final RestoreStep.Begin totals;

    /** Keys in ascending order, with their values. */
    public record Batch(List<byte[]> keys, List<byte[]> values) {
        /** Splits this batch in two. The batch must have at least two keys. */
        public List<Batch> halves() {
            int middle = keys.size() / 2;
            return List.of(part(0, middle), part(middle, keys.size()));
        }

        private Batch part(int from, int to) {
            return new Batch(keys.subList(from, to), values.subList(from, to));
        }
    }

    private RestoreSource(RewindableFile file, Contents contents, RestoreStep.Begin totals) {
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
        return new RestoreSource(file, contents, totals.begin(new UUID(0, 0)));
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

    /** Returns an order-independent digest of all keys and values. */
    public long digest() {
        return totals.digest();
    }

    /** Returns the batch's share of {@link #bytes()}. */
    public static long bytes(Batch batch) {
        long bytes = 0;
        for (int i = 0; i < batch.keys.size(); i++) {
            bytes += new Pair(batch.keys.get(i), batch.values.get(i)).bytes();
        }
        return bytes;
    }

    /**
     * Reads the file again and passes all keys to the consumer, in batches that a cluster accepts.
     *
     * @throws DamageException if the file has changed since it was verified
     * @throws DirectoryException if the file is unreadable
     */
    public void forEachBatch(Consumer<Batch> consumer) {
        forEachBatch(consumer, key -> {});
    }

    /** Also passes the keys that no batch has, because they expire. */
    public void forEachBatch(Consumer<Batch> consumer, Consumer<byte[]> expiring) {
        Batches batches = new Batches(consumer);
        Contents again = SnapshotFile.read(file, item -> {
            if (item.lease() == 0) {
                batches.add(item.key(), item.value());
            } else {
                expiring.accept(item.key());
            }
        });
        if (!again.equals(contents)) {
            throw file.modified();
        }
        batches.flush();
    }

    private static final class Batches {
        private final Consumer<Batch> consumer;
        private List<byte[]> keys = new ArrayList<>();
        private List<byte[]> values = new ArrayList<>();
        private long bytes;

        Batches(Consumer<Batch> consumer) {
            this.consumer = consumer;
        }

        void add(byte[] key, byte[] value) {
            long more = new Pair(key, value).bytes();
            if (bytes + more > RestoreStep.BATCH_BYTES) {
                flush();
            }
            keys.add(key);
            values.add(value);
            bytes += more;
        }

        void flush() {
            if (!keys.isEmpty()) {
                consumer.accept(new Batch(keys, values));
                keys = new ArrayList<>();
                values = new ArrayList<>();
                bytes = 0;
            }
        }
    }
}
