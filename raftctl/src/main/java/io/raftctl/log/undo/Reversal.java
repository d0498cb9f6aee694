package io.raftctl.log.undo;

import com.google.protobuf.ByteString;
import io.raftctl.storage.entries.Operation;
import io.raftctl.storage.files.RestoreRule;
import io.raftctl.storage.files.RestoreRule.Kind;
import io.raftctl.storage.past.NewLeases;
import io.raftctl.storage.past.OldKey;
import io.raftctl.storage.past.SizeChange;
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
        WRITTEN_SINCE(
                "was changed later, and is left as it is",
                "were changed later, and are left as they are"),
        ALREADY_UNDONE("is already reverted", "are already reverted"),
        LEASE_ENDED(
                "is left out, because its lease has expired or was revoked",
                "are left out, because their leases have expired or were revoked"),
        DEADLINE_UNKNOWN(
                "is left out, because its TTL is unknown",
                "are left out, because their TTLs are unknown"),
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

    /** The key before the mistake. Version 0 means that it did not exist. */
    private final KeyValue before;

    /** The log entry that has taken it off its lease, or else the last one that has changed it. */
    private long index;

    /** What {@link #before} counts as today. */
    private Kind old;

    /** What comes back if the old lease has ended, or null if there was none or it still lives. */
    private @Nullable OldKey detached;

    /** The key as the mistake has left it. */
    private KeyValue after;

    /** The key after the last write of somebody else, or null if there was none. */
    private @Nullable KeyValue later;

    private long laterIndex;
    private boolean leftLease;

    /** Whether an earlier undo brought the key back after somebody else had deleted it again. */
    private boolean corrects;

    /** The action that was needed before the key expired, or null if it has not expired. */
    private @Nullable Action beforeExpiry;

    private boolean deadlineIsUnknown;
    private boolean done;

    Reversal(KeyChange change) {
        before = change.getPrevious();
        after = change.getItem();
        index = change.getLogIndex();
        leftLease = after.getLease() != before.getLease();
        old = Kind.of(present(before)).aged(OldKey.NEVER, 0);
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
                .anyMatch(op -> op.expects(key().toByteArray(), after.getModRevision()));
    }

    /** Returns the action that reverses the mistake itself, ignoring expiries and earlier undos. */
    Action original() {
        return corrects
                ? Action.BRING_BACK
                : Objects.requireNonNullElse(beforeExpiry, action(Kind.of(present(before))));
    }

    ByteString key() {
        return after.getKey();
    }

    /** Returns the value that the undo puts back or deletes. */
    ByteString value() {
        return (action() == Action.DELETE ? after : before).getValue();
    }

    /** Returns the lease that the key had before the mistake, or 0. */
    long lease() {
        return before.getLease();
    }

    long index() {
        return index;
    }

    /** Returns whether it matters if the key's old lease still lives, as is assumed so far. */
    boolean countsOnOldLease() {
        return old == Kind.EXPIRING
                && detached == null
                && !deadlineIsUnknown
                && (later == null || later.getVersion() == 0);
    }

    /** Returns the key that needs a new lease to come back, or null. */
    @Nullable
    OldKey detached() {
        return old == Kind.ABSENT ? null : detached;
    }

    /** Returns whether the mistake left the key with a lease, and nobody has written it since. */
    boolean mayExpire() {
        return later == null && !done && after.getLease() != 0;
    }

    boolean isWrittenSince() {
        return later != null;
    }

    /** Records a further change that is part of the mistake. */
    void continued(KeyChange change) {
        index = leftLease ? index : change.getLogIndex();
        after = change.getItem();
        leftLease |= after.getLease() != lease();
        beforeExpiry = null;
    }

    /** Records the expiry of the lease that the mistake gave the key. */
    void expired(KeyValue deletion) {
        beforeExpiry = action(Kind.of(present(before)));
        after = deletion;
    }

    boolean hasExpired() {
        return beforeExpiry != null;
    }

    void writtenSince(KeyChange change) {
        later = change.getItem();
        laterIndex = change.getLogIndex();
    }

    /** Returns the entry of the last write since the mistake, or 0. */
    long laterIndex() {
        return laterIndex;
    }

    /** {@code shared} says whether other keys of the undo had the same lease. */
    void leaseEnded(long deadlineMs, boolean shared) {
        detached = new OldKey(key(), before.getValue(), deadlineMs, shared ? lease() : 0);
    }

    /** Lets the old key count as missing if its time has run out. */
    void age(long nowMs) {
        old = detached == null ? old : old.aged(detached.deadlineMs(), nowMs);
    }

    void deadlineIsUnknown() {
        deadlineIsUnknown = true;
    }

    void done() {
        done = true;
    }

    boolean isDone() {
        return done;
    }

    /** Returns whether this is the key as an undo leaves it, which may be on a new lease. */
    boolean restoredBy(KeyValue item) {
        return item.getVersion() == 0
                ? old == Kind.ABSENT
                : before.getVersion() != 0
                        && before.getValue().equals(item.getValue())
                        && (lease() == 0) == (item.getLease() == 0);
    }

    /** Returns whether the mistake has left the key as it found it. */
    boolean isEmpty() {
        return after.getVersion() == 0
                ? before.getVersion() == 0
                : restoredBy(after) && lease() == after.getLease();
    }

    Action action() {
        return action(old);
    }

    private Action action(Kind former) {
        return former == Kind.ABSENT
                ? Action.DELETE
                : after.getVersion() == 0 ? Action.BRING_BACK : Action.REVERT;
    }

    /** Returns why the key is left out, or null if its change is reversed or is going to be. */
    @Nullable
    Obstacle obstacle() {
        if (done) {
            return null;
        }
        if (later != null) {
            return restoredBy(later) && !corrects
                    ? Obstacle.ALREADY_UNDONE
                    : Obstacle.WRITTEN_SINCE;
        }
        return switch (RestoreRule.ofUndo(old, Kind.of(present(after)))) {
            case PUT_BACK, DELETE -> deadlineIsUnknown ? Obstacle.DEADLINE_UNKNOWN : null;
            case LEAVE_ALONE -> Obstacle.LOCK;
            case NOTHING ->
                Kind.of(present(before)) == Kind.LOCK ? Obstacle.LOCK : Obstacle.LEASE_ENDED;
        };
    }

    /** Adds what the write does to the size of the state. */
    void addTo(SizeChange size) {
        size.remove(present(after));
        if (detached() != null) {
            size.add(Objects.requireNonNull(detached));
        } else if (old != Kind.ABSENT) {
            size.add(before);
        }
    }

    /**
     * Returns the write that reverses the change, unless the key has changed again. A deleted key
     * comes back only if its revision is below that of the deletion, which is true only while it is
     * missing. That condition also shows later runs which deletion the write reversed.
     */
    Txn.Op write(NewLeases leases) {
        return switch (action()) {
            case DELETE -> deletion(after.getModRevision());
            case REVERT -> onlyIf(Txn.Compare.Relation.EQUAL, after.getModRevision(), put(leases));
            case BRING_BACK ->
                onlyIf(Txn.Compare.Relation.LESS, after.getModRevision(), put(leases));
        };
    }

    private Txn.Op.Builder put(NewLeases leases) {
        if (detached != null) {
            return Txn.Op.newBuilder().setPut(leases.put(detached));
        }
        Txn.Put.Builder put = Txn.Put.newBuilder().setKey(key()).setValue(before.getValue());
        return Txn.Op.newBuilder().setPut(lease() == 0 ? put : put.setLease(lease()));
    }

    /** Returns the revision on which the condition of {@link #write} depends. */
    long revision() {
        return after.getModRevision();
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

    /** Returns a side of a change, or null if the key does not exist there. */
    private static @Nullable KeyValue present(KeyValue side) {
        return side.getVersion() == 0 ? null : side;
    }

    private KeySpan.Builder span() {
        return KeySpan.newBuilder().setKey(key());
    }
}
