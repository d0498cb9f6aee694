package io.raftctl.undo;

import com.google.protobuf.ByteString;
import io.raftctl.offline.Operation;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.wire.ChangePage.KeyChange;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Txn;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What an undo does about one key that the mistake has changed. */
final class Reversal {
    /** The write that reverses the change. */
    enum Action {
        BRING_BACK("+"),
        REVERT("~"),
        DELETE("-");

        final String sign;

        Action(String sign) {
            this.sign = sign;
        }
    }

    /** Why a key is left out. */
    enum Obstacle {
        WRITTEN_SINCE("was written since, and stays", "were written since, and stay"),
        ALREADY_UNDONE("is already as before", "are already as before"),
        LEASE_ENDED(
                "is left out, because its lease has ended",
                "are left out, because their leases have ended"),
        LOCK(
                "is left out, because it belongs to a lock",
                "are left out, because they belong to locks");

        final String one;
        final String many;

        Obstacle(String one, String many) {
            this.one = one;
            this.many = many;
        }
    }

    private static final ByteString LOCKS = ByteString.copyFromUtf8(LockKeys.PREFIX);

    /** The key before the mistake. Version 0 means that it did not exist. */
    private final KeyValue before;

    /** The key as the mistake has left it. */
    private KeyValue after;

    /** The key after the last write of somebody else, or null if there was none. */
    private @Nullable KeyValue later;

    /** Whether an earlier undo brought the key back after somebody else had deleted it again. */
    private boolean corrects;

    /** The action that was needed before the key expired, or null if it has not expired. */
    private @Nullable Action beforeExpiry;

    private boolean leaseEnded;
    private boolean done;

    Reversal(KeyChange change) {
        before = change.getPrevious();
        after = change.getItem();
    }

    /** Returns the reversal of a write by which an undo brought a key back too late. */
    static Reversal correcting(KeyChange change) {
        Reversal reversal = new Reversal(change);
        reversal.corrects = true;
        return reversal;
    }

    /**
     * Returns whether this change may come from an earlier undo, which brought the key back after
     * somebody else had deleted it again.
     */
    boolean mayBeOvertakenBy(KeyValue item) {
        return action() == Action.BRING_BACK
                && later != null
                && later.getVersion() == 0
                && restoredBy(item);
    }

    /** Returns whether the operations of a log entry include the condition of {@link #write}. */
    boolean isAmong(List<Operation> operations) {
        return operations.stream()
                .anyMatch(op -> op.isWrittenBefore(key().toByteArray(), after.getModRevision()));
    }

    /** Returns the action that reverses the mistake itself, ignoring expiries and earlier undos. */
    Action original() {
        return corrects ? Action.BRING_BACK : Objects.requireNonNullElse(beforeExpiry, action());
    }

    ByteString key() {
        return after.getKey();
    }

    /** Returns the value that the undo puts back or deletes. */
    ByteString value() {
        return (action() == Action.DELETE ? after : before).getValue();
    }

    /** Returns the lease that the key needs to come back, or 0. */
    long lease() {
        return before.getLease();
    }

    /** Returns whether the mistake left the key with a lease, and nobody has written it since. */
    boolean mayExpire() {
        return later == null && !done && after.getLease() != 0;
    }

    boolean isWrittenSince() {
        return later != null;
    }

    /** Records a further change that is part of the mistake. */
    void continued(KeyValue item) {
        after = item;
        beforeExpiry = null;
    }

    /** Records the expiry of the lease that the mistake gave the key. */
    void expired(KeyValue deletion) {
        beforeExpiry = action();
        after = deletion;
    }

    boolean hasExpired() {
        return beforeExpiry != null;
    }

    void writtenSince(KeyValue item) {
        later = item;
    }

    void leaseEnded() {
        leaseEnded = true;
    }

    void done() {
        done = true;
    }

    boolean isDone() {
        return done;
    }

    /** Returns whether the key had this value and lease before the mistake. */
    boolean restoredBy(KeyValue item) {
        return item.getVersion() == 0
                ? before.getVersion() == 0
                : before.getVersion() != 0
                        && before.getValue().equals(item.getValue())
                        && before.getLease() == item.getLease();
    }

    /** Returns whether the mistake has left the key as it found it. */
    boolean isEmpty() {
        return restoredBy(after);
    }

    Action action() {
        return before.getVersion() == 0
                ? Action.DELETE
                : after.getVersion() == 0 ? Action.BRING_BACK : Action.REVERT;
    }

    /** Returns why the key is left out, or null if its change is reversed or is going to be. */
    @Nullable
    Obstacle obstacle() {
        if (done) {
            return null;
        }
        if (isLock(before) || isLock(after)) {
            return Obstacle.LOCK;
        }
        if (later != null) {
            return restoredBy(later) && !corrects
                    ? Obstacle.ALREADY_UNDONE
                    : Obstacle.WRITTEN_SINCE;
        }
        return leaseEnded ? Obstacle.LEASE_ENDED : null;
    }

    /**
     * Returns whether a key belongs to a lock. The keys of etcd's locks and elections end with the
     * id of their lease.
     */
    private static boolean isLock(KeyValue item) {
        ByteString key = item.getKey();
        return key.startsWith(LOCKS)
                || item.getLease() != 0
                        && key.endsWith(
                                ByteString.copyFromUtf8("/" + Long.toHexString(item.getLease())));
    }

    /**
     * Returns the write that reverses the change, unless the key has changed again. A deleted key
     * comes back only if its revision is below that of the deletion, which is true only while it is
     * missing. That condition also shows later runs which deletion the write reversed.
     */
    Txn.Op write() {
        return switch (action()) {
            case DELETE -> deletion(after.getModRevision());
            case REVERT -> onlyIf(Txn.Compare.Relation.EQUAL, after.getModRevision(), put());
            case BRING_BACK -> onlyIf(Txn.Compare.Relation.LESS, after.getModRevision(), put());
        };
    }

    private Txn.Op.Builder put() {
        Txn.Put.Builder put = Txn.Put.newBuilder().setKey(key()).setValue(before.getValue());
        return Txn.Op.newBuilder().setPut(lease() == 0 ? put : put.setLease(lease()));
    }

    /** Returns a write that deletes the key if it was last written at this revision. */
    Txn.Op deletion(long revision) {
        return onlyIf(
                Txn.Compare.Relation.EQUAL,
                revision,
                Txn.Op.newBuilder().setDelete(Txn.Delete.newBuilder().setKeys(span())));
    }

    private Txn.Op onlyIf(Txn.Compare.Relation relation, long revision, Txn.Op.Builder write) {
        Txn.Compare.Builder unchanged = Txn.Compare.newBuilder()
                .setKeys(span())
                .setTarget(Txn.Compare.Target.MOD_REVISION)
                .setRelation(relation)
                .setNumber(revision);
        return Txn.Op.newBuilder()
                .setTxn(Txn.newBuilder().addCompares(unchanged).addThen(write))
                .build();
    }

    private KeySpan.Builder span() {
        return KeySpan.newBuilder().setKey(key());
    }
}
