package io.raftctl.log.undo;

import com.google.protobuf.ByteString;

import io.raftctl.storage.entries.Operation;
import io.raftd.protocol.wire.ChangePage.KeyChange;
import io.raftd.protocol.wire.KeyValue;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The keys that a mistake has changed, and what has happened to them since. Where somebody else has
 * written a key between two changes of the mistake, only the later one is reversed.
 */
final class UndoPlan {
    private final SortedMap<ByteString, Reversal> keys =
            new TreeMap<>(ByteString.unsignedLexicographicalComparator());
    private final LongPredicate isMistake;
    private final LongPredicate isExpiry;
    private final LongFunction<List<Operation>> operations;

    /** Creates an empty plan. Each function takes the index of a log entry. */
    UndoPlan(
            LongPredicate isMistake,
            LongPredicate isExpiry,
            LongFunction<List<Operation>> operations) {
        this.isMistake = isMistake;
        this.isExpiry = isExpiry;
        this.operations = operations;
    }

    /**
     * Records the next change of a key. An expiry counts as part of the mistake if the mistake gave
     * the key its lease.
     */
    void accept(KeyChange change) {
        KeyValue item = change.getItem();
        Reversal known = keys.get(item.getKey());
        if (isMistake.test(change.getLogIndex())) {
            if (known == null || known.isWrittenSince()) {
                keys.put(item.getKey(), new Reversal(change));
            } else {
                known.continued(change);
            }
        } else if (known != null) {
            if (item.getVersion() == 0
                    && known.mayExpire()
                    && isExpiry.test(change.getLogIndex())) {
                known.expired(item);
            } else if (known.mayBeOvertakenBy(item)
                    && known.isAmong(operations.apply(change.getLogIndex()))) {
                keys.put(item.getKey(), Reversal.correcting(change));
            } else {
                known.writtenSince(change);
            }
        }
    }

    /** Returns the keys that differ because of the mistake, in order. */
    Stream<Reversal> changed() {
        return keys.values().stream().filter(reversal -> !reversal.isEmpty());
    }

    /** Counts the keys that the mistake has created, and that have expired since. */
    long expired() {
        return keys.values().stream()
                .filter(each -> each.hasExpired() && each.isEmpty())
                .count();
    }

    /** Returns the keys whose change is reversed, or is going to be. */
    List<Reversal> reversed() {
        return changed().filter(reversal -> reversal.obstacle() == null).toList();
    }

    List<Reversal> leftOut(Reversal.Obstacle why) {
        return changed().filter(reversal -> reversal.obstacle() == why).toList();
    }
}
