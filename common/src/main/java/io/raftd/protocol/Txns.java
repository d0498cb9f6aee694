package io.raftd.protocol;

import com.google.protobuf.ByteString;

import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Txn;

import java.util.List;

/** Helpers for transactions in the wire format. */
public final class Txns {
    private Txns() {}

    /** Returns whether any branch does more than read. */
    public static boolean writes(Txn txn) {
        return writes(txn.getThenList()) || writes(txn.getOtherwiseList());
    }

    private static boolean writes(List<Txn.Op> branch) {
        for (Txn.Op op : branch) {
            if (op.hasTxn() ? writes(op.getTxn()) : !op.hasRange()) {
                return true;
            }
        }
        return false;
    }

    public static KeySpan span(KeyRange range) {
        return KeySpan.newBuilder()
                .setKey(ByteString.copyFrom(range.key()))
                .setEnd(ByteString.copyFrom(range.end()))
                .build();
    }

    public static KeyRange range(KeySpan span) {
        return new KeyRange(span.getKey().toByteArray(), span.getEnd().toByteArray());
    }
}
