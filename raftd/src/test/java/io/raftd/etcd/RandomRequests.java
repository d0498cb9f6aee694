package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import io.raftd.etcd.wire.Compare;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Generates random requests for etcd's API, some of them invalid. The requests use only a few keys
 * and leases. This class avoids the cases in which raftd deliberately differs from etcd. The
 * comments below describe these cases.
 */
final class RandomRequests {
    /**
     * This list must not exceed 12 keys. With more keys, etcd's sort is not stable, so keys that
     * compare as equal would come in an arbitrary order.
     */
    private static final List<String> KEYS =
            List.of("\0", "a", "a\0", "a/1", "a/2", "a0", "ab", "b", "b/1", "c", "é", "z");

    private final Random random;
    private long revision = 1;

    /** The keys written by the transactions that are nested in the current transaction. */
    private final List<ByteString> nestedPuts = new ArrayList<>();

    RandomRequests(Random random) {
        this.random = random;
    }

    long revision() {
        return revision;
    }

    void saw(long newest) {
        revision = Math.max(revision, newest);
    }

    boolean oneIn(int n) {
        return random.nextInt(n) == 0;
    }

    ByteString key() {
        return copyFromUtf8(oneIn(150) ? "" : KEYS.get(random.nextInt(KEYS.size())));
    }

    ByteString end() {
        return oneIn(3) ? ByteString.EMPTY : oneIn(3) ? copyFromUtf8("\0") : key();
    }

    private ByteString value() {
        return copyFromUtf8(oneIn(8) ? "" : "v" + random.nextInt(5));
    }

    /** Returns one of five lease ids. One of these ids is negative, and none is 0. */
    long lease() {
        return 2L * random.nextInt(5) - 1;
    }

    /** Returns a revision that may be compacted or in the future. */
    long someRevision() {
        return Math.max(1, revision + 2 - random.nextInt(oneIn(2) ? 8 : 50));
    }

    private long rareRevision() {
        return oneIn(10) ? someRevision() : 0;
    }

    RangeRequest range() {
        return RangeRequest.newBuilder()
                .setKey(key())
                .setRangeEnd(end())
                .setLimit(oneIn(2) ? random.nextInt(6) - 1 : 0)
                .setRevision(oneIn(4) ? someRevision() : oneIn(20) ? -1 : 0)
                .setSortOrderValue(random.nextInt(3))
                .setSortTargetValue(oneIn(3) ? 0 : random.nextInt(5))
                .setSerializable(oneIn(3))
                .setKeysOnly(oneIn(5))
                .setCountOnly(oneIn(10))
                .setMinModRevision(rareRevision())
                .setMaxModRevision(rareRevision())
                .setMinCreateRevision(rareRevision())
                .setMaxCreateRevision(rareRevision())
                .build();
    }

    PutRequest put() {
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(key())
                .setPrevKv(oneIn(2))
                .setIgnoreValue(oneIn(15))
                .setIgnoreLease(oneIn(15));
        if (!put.getIgnoreValue() || oneIn(8)) {
            put.setValue(value());
        }
        return put.setLease(oneIn(5) ? lease() : 0).build();
    }

    DeleteRangeRequest delete() {
        return DeleteRangeRequest.newBuilder()
                .setKey(key())
                .setRangeEnd(oneIn(3) ? end() : ByteString.EMPTY)
                .setPrevKv(oneIn(2))
                .build();
    }

    TxnRequest txn() {
        nestedPuts.clear();
        TxnRequest.Builder txn = txn(0);
        if (oneIn(60)) {
            txn.addAllCompare(Collections.nCopies(124 + random.nextInt(6), compare()));
        }
        return txn.build();
    }

    private TxnRequest.Builder txn(int depth) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
            txn.addCompare(compare());
        }
        for (int i = random.nextInt(5 - depth); i > 0; i--) {
            txn.addSuccess(op(depth));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            txn.addFailure(op(depth));
        }
        return txn;
    }

    private RequestOp.Builder op(int depth) {
        RequestOp.Builder op = RequestOp.newBuilder();
        if (oneIn(300)) {
            return op;
        }
        if (depth < 2 && oneIn(7)) {
            return op.setRequestTxn(txn(depth + 1));
        }
        if (oneIn(2)) {
            op.setRequestPut(put());
            if (depth > 0) {
                nestedPuts.add(op.getRequestPut().getKey());
            }
            return op;
        }
        // raftd always refuses a transaction that both puts and deletes a key. etcd misses this
        // conflict if the deleted range has no end, or if the put is in an earlier nested
        // transaction.
        DeleteRangeRequest delete = delete();
        KeyRange keys = Txns.range(KvTranslation.span(delete.getKey(), delete.getRangeEnd()));
        boolean overlooked = delete.getRangeEnd().equals(copyFromUtf8("\0"))
                || (depth > 0
                        && nestedPuts.stream().anyMatch(key -> keys.contains(key.toByteArray())));
        return oneIn(3) && !overlooked
                ? op.setRequestDeleteRange(delete)
                : op.setRequestRange(rangeInTxn());
    }

    /**
     * Returns a range request whose revision is not negative. A negative revision normally means
     * the current revision, but inside a transaction etcd rejects it as compacted.
     */
    private RangeRequest.Builder rangeInTxn() {
        RangeRequest range = range();
        return range.toBuilder().setRevision(Math.max(0, range.getRevision()));
    }

    private Compare compare() {
        Compare.Builder compare = Compare.newBuilder()
                .setKey(key())
                .setRangeEnd(oneIn(4) ? end() : ByteString.EMPTY)
                .setResultValue(random.nextInt(4))
                .setTargetValue(random.nextInt(5));
        switch (oneIn(20) ? Compare.CompareTarget.VERSION : compare.getTarget()) {
            case CREATE -> compare.setCreateRevision(oneIn(2) ? 0 : someRevision());
            case MOD -> compare.setModRevision(oneIn(4) ? 0 : someRevision());
            case VALUE -> compare.setValue(value());
            case LEASE -> compare.setLease(oneIn(2) ? 0 : lease());
            default -> compare.setVersion(random.nextInt(5) - 1);
        }
        return compare.build();
    }

    WatchCreateRequest watch(long compacted) {
        WatchCreateRequest.Builder watch = WatchCreateRequest.newBuilder()
                .setKey(key())
                .setRangeEnd(end())
                .setStartRevision(oneIn(3) ? someRevision() : 0)
                .setWatchId(oneIn(4) ? random.nextInt(3) + 1_000_000 : 0);
        if (oneIn(3)) {
            watch.addFiltersValue(random.nextInt(2));
        }
        // If a watch starts at the revision of a compaction, raftd can still report the previous
        // values, but etcd cannot. So such a watch does not ask for them.
        return watch.setPrevKv(oneIn(2) && watch.getStartRevision() != compacted)
                .build();
    }
}
