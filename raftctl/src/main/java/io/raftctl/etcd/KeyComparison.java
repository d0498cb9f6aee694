package io.raftctl.etcd;

import com.google.protobuf.ByteString;
import io.raftctl.cluster.KeyCursor;
import io.raftctl.cluster.KeyTally;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares the keys in etcd with the keys in raftd, for {@code raftctl import etcd}, and counts the
 * results. A key counts as equal if it has the same value and the same lease in both systems.
 */
final class KeyComparison {
    final KeyTally equal = new KeyTally();
    final KeyTally different = new KeyTally();
    final KeyTally onlyInEtcd = new KeyTally();
    final KeyTally onlyInRaftd = new KeyTally();

    /** The keys that existed in etcd at the imported revision, but whose lease has since ended. */
    final KeyTally expired = new KeyTally();

    /** The ids of the unexpired leases that are attached to etcd's keys. */
    final Set<Long> leases = new HashSet<>();

    private KeyComparison() {}

    /**
     * Compares both sides.
     *
     * @param unequal receives each key of etcd that is missing or different in raftd
     * @param progress receives the number of etcd's keys compared so far
     */
    static KeyComparison of(
            EtcdSource source,
            ImportTarget target,
            Consumer<KeyValue> unequal,
            LongConsumer progress) {
        KeyComparison result = new KeyComparison();
        KeyCursor<KeyValue> etcd = source.keys();
        KeyCursor<KeyValue> raftd = target.keys();
        long done = 0;
        for (KeyValue item; (item = etcd.peek()) != null; etcd.advance()) {
            progress.accept(++done);
            if (item.getLease() != 0) {
                if (source.ttlMs(item.getLease()) == 0) {
                    result.expired.add(item);
                    continue;
                }
                result.leases.add(item.getLease());
            }
            KeyValue copy = result.seek(raftd, item.getKey());
            if (copy != null
                    && copy.getValue().equals(item.getValue())
                    && copy.getLease() == item.getLease()) {
                result.equal.add(item);
            } else {
                (copy == null ? result.onlyInEtcd : result.different).add(item);
                unequal.accept(item);
            }
        }
        for (KeyValue item; (item = raftd.peek()) != null; raftd.advance()) {
            result.onlyInRaftd.add(item);
        }
        return result;
    }

    /**
     * Advances the cursor over raftd's keys until it is past {@code key}. Returns raftd's copy of
     * that key, or null if raftd does not have the key.
     */
    private @Nullable KeyValue seek(KeyCursor<KeyValue> raftd, ByteString key) {
        for (KeyValue item;
                (item = raftd.peek()) != null
                        && ByteString.unsignedLexicographicalComparator()
                                        .compare(item.getKey(), key)
                                <= 0; ) {
            raftd.advance();
            if (item.getKey().equals(key)) {
                return item;
            }
            onlyInRaftd.add(item);
        }
        return null;
    }

    /** Returns whether raftd has an equal copy of each of etcd's keys. */
    boolean isComplete() {
        return different.count() == 0 && onlyInEtcd.count() == 0;
    }

    List<String> lines() {
        return List.of(
                "Equal:          " + Phrases.count(equal.count(), "key"),
                "Different:      " + different,
                "Only in etcd:   " + onlyInEtcd,
                "Only in raftd:  " + onlyInRaftd);
    }
}
