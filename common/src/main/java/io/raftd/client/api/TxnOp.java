package io.raftd.client.api;

import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.Txn;

import java.time.Duration;

/** An operation in a transaction. Instances are immutable. */
public sealed class TxnOp {
    final Txn.Op wire;

    private TxnOp(Txn.Op.Builder wire) {
        this.wire = wire.build();
    }

    /** Reads keys. */
    public static Read get(Keys keys) {
        return new Read(Txn.Range.newBuilder().setKeys(keys.wire));
    }

    /** Sets a key. */
    public static Write put(String key, String value) {
        return put(Bytes.of(key), Bytes.of(value));
    }

    /** Sets a key. */
    public static Write put(Bytes key, Bytes value) {
        return new Write(Txn.Put.newBuilder().setKey(key.wire).setValue(value.wire));
    }

    /** Deletes keys. */
    public static TxnOp delete(Keys keys) {
        return new TxnOp(Txn.Op.newBuilder().setDelete(Txn.Delete.newBuilder().setKeys(keys.wire)));
    }

    /** Deletes one key, if it exists. */
    public static TxnOp delete(String key) {
        return delete(Keys.of(key));
    }

    /** A read operation. Its methods return a copy with one option changed. */
    public static final class Read extends TxnOp {
        Read(Txn.Range.Builder range) {
            super(Txn.Op.newBuilder().setRange(range));
        }

        /** Reads the keys as they were at a revision. Revision 0 means the current state. */
        public Read at(long revision) {
            return new Read(wire.getRange().toBuilder().setRevision(revision));
        }

        /** Returns at most this many keys. 0 means all in a transaction, or else a full page. */
        public Read limit(int keys) {
            return new Read(wire.getRange().toBuilder().setLimit(keys));
        }

        /** Leaves the values empty. */
        public Read keysOnly() {
            return new Read(wire.getRange().toBuilder().setDetail(Txn.Range.Detail.KEYS));
        }

        /** Returns the operation that reads the page after {@code page}. */
        Read after(KeyListing page) {
            KeyRange rest =
                    Txns.range(wire.getRange().getKeys()).after(page.lastKey().toByteArray());
            return new Read(wire.getRange().toBuilder().setKeys(Txns.span(rest)))
                    .at(page.revision());
        }
    }

    /** A put. Its key does not expire unless it is given a ttl or a lease. */
    public static final class Write extends TxnOp {
        private Write(Txn.Put.Builder put) {
            super(Txn.Op.newBuilder().setPut(put));
        }

        /** Makes the key expire when {@code ttl} (the time to live) has passed since the put. */
        public Write ttl(Duration ttl) {
            return new Write(
                    wire.getPut().toBuilder().setTtlMs(LeaseKeeper.checkTtl(ttl).toMillis()));
        }

        /**
         * Attaches the key to the lease with this {@link HeldLease#id}. The key is deleted when the
         * lease ends.
         */
        public Write lease(long id) {
            return new Write(wire.getPut().toBuilder().setLease(id));
        }
    }
}
