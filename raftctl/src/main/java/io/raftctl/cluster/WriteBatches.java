package io.raftctl.cluster;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Txn;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Groups writes into batches that the nodes accept as a {@link WideTxn}. A write is a put, a
 * delete, or a nested transaction with up to three conditions and at most one put or delete. The
 * same writes give the same batches, so a pass whose consumer does nothing is a plan.
 *
 * <p>Each object of Kubernetes gets a batch, and so a revision, of its own. kube-apiserver may cut
 * a slow watcher off within a revision. The watcher resumes after it, and never learns of the rest.
 */
public final class WriteBatches {

    private static final int MAX_BYTES = 1 << 20;

    /** Half of what a transaction may have beyond --max-request. The rest is for its encoding. */
    private static final int EXTRA_BYTES = 32 << 10;

    private final int maxPutBytes;
    private final long maxBytes;
    private final Consumer<List<Txn.Op>> to;
    private final List<Txn.Op> batch = new ArrayList<>();
    private long bytes;
    private int inner;
    private boolean lastIsAlone;
    private long count;

    /** Goes by the limits of the nodes that have answered the client so far. */
    public WriteBatches(ClusterClient client, Consumer<List<Txn.Op>> to) {
        this.maxPutBytes = client.maxRequest();
        this.maxBytes = Math.min(MAX_BYTES, (long) client.smallestMaxRequest() + EXTRA_BYTES);
        this.to = to;
    }

    /**
     * Adds a write, and may first pass on the batch. Fails if no node would accept the write.
     *
     * @param value the value that the key gets, or that it loses if it is deleted
     */
    public void add(Txn.Op write, ByteString key, ByteString value) {
        checkSize(write.getPut());
        write.getTxn().getThenList().forEach(nested -> checkSize(nested.getPut()));
        int maxWrites = WideTxn.capacity(count, Math.max(inner, WideTxn.inner(write)));
        boolean alone = KubernetesObjects.isOne(key, value);
        if (alone
                || lastIsAlone
                || batch.size() >= maxWrites
                || bytes + write.getSerializedSize() > maxBytes) {
            flush();
        }
        batch.add(write);
        lastIsAlone = alone;
        bytes += write.getSerializedSize();
        inner = Math.max(inner, WideTxn.inner(write));
    }

    private void checkSize(Txn.Put put) {
        int size = put.getKey().size() + put.getValue().size();
        if (size > maxPutBytes) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            "the key " + KeyTally.quote(put.getKey()) + " and its value have "
                                    + Phrases.size(size) + ", but the nodes accept only "
                                    + Phrases.size(maxPutBytes))
                    .withNext("restart the nodes with a larger --max-request");
        }
    }

    /** Passes on the writes that wait. Call this after the last one. */
    public void flush() {
        if (!batch.isEmpty()) {
            to.accept(List.copyOf(batch));
            count++;
            batch.clear();
            bytes = 0;
            inner = 0;
        }
    }

    /** Returns the number of batches passed on. */
    public long count() {
        return count;
    }
}
