package io.raftctl.storage.keys;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Txn;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Groups writes into batches that the nodes accept as a {@link WideTxn}. A write is a put, a
 * delete, or a nested transaction with up to three conditions and at most one put or delete. The
 * same writes give the same batches, so a pass whose consumer does nothing is a plan.
 *
 * <p>A node may still refuse a batch as too large, for example a new leader with a lower limit. The
 * consumer then throws that {@link Failure}, and gets the two halves of the batch, in order. The
 * failure reaches the caller only if the batch cannot be split.
 *
 * <p>Each object of Kubernetes gets a batch, and so a revision, of its own. kube-apiserver may cut
 * a slow watcher off within a revision. The watcher resumes after it, and never learns of the rest.
 *
 * @param <T> what the caller knows about a write, which may be just the write itself
 */
public final class WriteBatches<T> {

    private static final int MAX_BYTES = 1 << 20;

    /** Half of what a transaction may have beyond --max-request. The rest is for its encoding. */
    private static final int EXTRA_BYTES = 32 << 10;

    private final int maxPutBytes;
    private final long maxBytes;
    private final Function<T, Txn.Op> asWrite;
    private final Consumer<List<T>> to;
    private final List<T> batch = new ArrayList<>();
    private long bytes;

    private boolean lastIsAlone;
    private long count;

    /** Goes by the limits of the nodes that have answered the client so far. */
    public WriteBatches(ClusterClient client, Function<T, Txn.Op> asWrite, Consumer<List<T>> to) {
        this.maxPutBytes = client.maxRequest();
        this.maxBytes = Math.min(MAX_BYTES, (long) client.smallestMaxRequest() + EXTRA_BYTES);
        this.asWrite = asWrite;
        this.to = to;
    }

    /**
     * Adds a write, and may first pass on the batch. Fails if no node would accept the write.
     *
     * @param value the value that the key gets, or that it loses if it is deleted
     */
    public void add(T item, ByteString key, ByteString value) {
        Txn.Op write = asWrite.apply(item);
        checkSize(write.getPut());
        write.getTxn().getThenList().forEach(nested -> checkSize(nested.getPut()));
        int maxWrites = WideTxn.capacity(count);
        boolean alone = KubernetesObjects.isOne(key, value);
        if (alone
                || lastIsAlone
                || batch.size() >= maxWrites
                || bytes + write.getSerializedSize() > maxBytes) {
            flush();
        }
        batch.add(item);
        lastIsAlone = alone;
        bytes += write.getSerializedSize();
    }

    private void checkSize(Txn.Put put) {
        checkSize(put.getKey(), put.getValue().size(), maxPutBytes);
    }

    /** Fails if a key and its value together are larger than the nodes' limit. */
    public static void checkSize(ByteString key, int valueBytes, int maxPutBytes) {
        int size = key.size() + valueBytes;
        if (size > maxPutBytes) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            "the key " + KeyTally.quote(key) + " and its value take "
                                    + Phrases.size(size) + ", but the nodes accept only "
                                    + Phrases.size(maxPutBytes))
                    .withNext("restart the nodes with a larger --max-request");
        }
    }

    /** Passes on the writes that wait. Call this after the last one. */
    public void flush() {
        flush(this::passOn);
    }

    private void flush(Consumer<List<T>> consumer) {
        if (!batch.isEmpty()) {
            consumer.accept(List.copyOf(batch));
            count++;
            batch.clear();
            bytes = 0;
        }
    }

    /**
     * Works like {@link #flush()}, but does not split a job's only batch. This is for the verbs
     * that promise to make a small change in one atomic write.
     */
    public void flushAtomicallyIfAlone() {
        flush(count == 0 ? to : this::passOn);
    }

    private void passOn(List<T> items) {
        sendOrSplit(items, to);
    }

    /** Sends the items. If a node refuses them as too large, does the same with each half. */
    public static <T> void sendOrSplit(List<T> items, Consumer<List<T>> to) {
        try {
            to.accept(items);
        } catch (Failure e) {
            if (e.code() != ErrorCode.TOO_LARGE || items.size() == 1) {
                throw e;
            }
            sendOrSplit(items.subList(0, items.size() / 2), to);
            sendOrSplit(items.subList(items.size() / 2, items.size()), to);
        }
    }

    /** Returns the number of batches passed on. One that had to be split counts once. */
    public long count() {
        return count;
    }
}
