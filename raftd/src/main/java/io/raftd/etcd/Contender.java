package io.raftd.etcd;

import com.google.protobuf.ByteString;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.LeaderKey;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The steps of one Lock or Campaign call: put a key into the queue, wait until no older key is
 * left, and take the key out again if the call ends first.
 *
 * <p>All calls with one lease share one key, and a call that the client gave up long ago may still
 * be at work on another node. Two rules keep it from deleting the key of a holder:
 *
 * <ul>
 *   <li>A call writes the key before it waits, and deletes it only if nobody has written it since.
 *   <li>A call that did not create the key deletes it only while an older key is ahead of it. At
 *       the front of the queue, an earlier call may have been granted the lock.
 * </ul>
 */
final class Contender {
    /** The call that a contender serves. */
    interface Call {
        boolean isOpen();

        /** Runs a transaction. If it fails, the call ends, and {@code then} does not run. */
        void execute(TxnRequest txn, Consumer<TxnResponse> then);

        /** Calls {@link Contender#check} when the key changes after the revision. */
        void awaitChange(ByteString key, long revision);

        void acquired(LeaderKey key, ResponseHeader header);

        /** Ends the call, because its client has gone or its key was deleted. */
        void lost();
    }

    private final Call call;
    private final LeaderKey absent;
    private final @Nullable ByteString value;

    /** The key with its create revision, once this call has written it. */
    private @Nullable LeaderKey queued;

    private long written;

    /** {@code value} is that of a campaign. It is null for a lock, which keeps the key's value. */
    Contender(Call call, ByteString name, long lease, @Nullable ByteString value) {
        this.call = call;
        this.value = value;
        absent = LeaderKey.newBuilder()
                .setName(name)
                .setKey(QueueKeys.key(name, lease))
                .setLease(lease)
                .build();
    }

    void join() {
        RequestOp put = QueueKeys.put(absent, value == null ? ByteString.EMPTY : value);
        call.execute(QueueKeys.createOrRead(absent, put), joined -> {
            if (joined.getSucceeded()) {
                long revision = joined.getHeader().getRevision();
                enqueued(absent.toBuilder().setRev(revision).build(), revision);
            } else if (call.isOpen()) {
                takeOver(joined.getResponses(0).getResponseRange().getKvs(0));
            }
        });
    }

    private void takeOver(KeyValuePair existing) {
        LeaderKey own = absent.toBuilder().setRev(existing.getCreateRevision()).build();
        RequestOp put = QueueKeys.put(own, value == null ? existing.getValue() : value);
        call.execute(QueueKeys.ifUnchanged(own, put), taken -> {
            if (taken.getSucceeded()) {
                enqueued(own, taken.getHeader().getRevision());
            } else if (call.isOpen()) {
                join();
            }
        });
    }

    private void enqueued(LeaderKey own, long revision) {
        queued = own;
        written = revision;
        check();
    }

    /** Looks at the queue, and either ends the call or waits for the key ahead. */
    void check() {
        LeaderKey own = queued;
        if (own == null || !call.isOpen()) {
            call.lost();
            return;
        }
        call.execute(QueueKeys.ifUnchanged(own, QueueKeys.predecessor(own)), found -> {
            if (!call.isOpen() || !found.getSucceeded()) {
                call.lost();
                return;
            }
            RangeResponse ahead = found.getResponses(0).getResponseRange();
            if (ahead.getKvsCount() == 0) {
                call.acquired(own, found.getHeader());
            } else {
                call.awaitChange(ahead.getKvs(0).getKey(), found.getHeader().getRevision());
            }
        });
    }

    /**
     * Gives up the place in the queue. Returns the transaction that removes the key, or null if
     * there is nothing to remove. The transaction is safe however late it runs.
     */
    @Nullable
    TxnRequest leave() {
        LeaderKey own = queued;
        queued = null;
        if (own == null) {
            return null;
        }
        RequestOp delete = QueueKeys.delete(own.getKey());
        boolean created = written == own.getRev();
        return QueueKeys.ifLastWrittenAt(
                own, written, created ? delete : QueueKeys.unlessFirst(own, delete));
    }
}
