package io.raftctl.etcd;

import io.raftctl.cluster.KeyCursor;
import io.raftctl.cluster.KeyMerge;
import io.raftctl.cluster.KeyTally;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares the keys of a source with those of a target, and counts the results. A key counts as
 * equal if it has the same value and the same lease in both.
 */
final class KeyComparison {
    final KeyTally different = new KeyTally();
    final KeyTally onlyInSource = new KeyTally();
    final KeyTally onlyInTarget = new KeyTally();

    /** The keys that existed at the source's revision, but whose lease has since ended. */
    final KeyTally expired = new KeyTally();

    /** The ids of the unexpired leases that are attached to the source's keys. */
    final Set<Long> leases = new HashSet<>();

    /**
     * An export may meet the keys that etcd had before the move. It must rewrite those that have
     * changed since, whatever their value, or their revision would go back.
     */
    private final boolean export;

    private long equal;

    /** Receives the keys that the target lacks, has otherwise, or has alone. */
    @FunctionalInterface
    interface Differences {
        void found(@Nullable KeyValue original, @Nullable KeyValue copy);
    }

    private KeyComparison(boolean export) {
        this.export = export;
    }

    /**
     * Compares etcd with raftd.
     *
     * @param each receives each key of etcd
     * @param unequal receives each key of etcd that is missing or different in raftd
     */
    static KeyComparison ofImport(
            KeySource etcd,
            KeyCursor<KeyValue> raftd,
            Consumer<KeyValue> each,
            Consumer<KeyValue> unequal) {
        return new KeyComparison(false).compare(etcd, raftd, each, (original, copy) -> {
            if (original != null) {
                unequal.accept(original);
            }
        });
    }

    /** Compares raftd with etcd. {@code each} receives each key of raftd. */
    static KeyComparison ofExport(
            KeySource raftd,
            KeyCursor<KeyValue> etcd,
            Consumer<KeyValue> each,
            Differences differences) {
        return new KeyComparison(true).compare(raftd, etcd, each, differences);
    }

    private KeyComparison compare(
            KeySource source,
            KeyCursor<KeyValue> copies,
            Consumer<KeyValue> each,
            Differences differences) {
        KeyMerge merge = new KeyMerge(copies, copy -> {
            onlyInTarget.add(copy);
            differences.found(null, copy);
        });
        for (KeyCursor<KeyValue> originals = source.keys(); originals.peek() != null; ) {
            KeyValue item = originals.advance();
            each.accept(item);
            if (item.getLease() != 0) {
                if (source.ttlMs(item.getLease()) == 0) {
                    expired.add(item);
                    continue;
                }
                leases.add(item.getLease());
            }
            KeyValue copy = merge.match(item.getKey());
            if (copy != null && isEqual(item, copy)) {
                equal++;
            } else {
                (copy == null ? onlyInSource : different).add(item);
                differences.found(item, copy);
            }
        }
        merge.end();
        return this;
    }

    private boolean isEqual(KeyValue item, KeyValue copy) {
        return copy.getValue().equals(item.getValue())
                && copy.getLease() == item.getLease()
                && (!export || copy.getModRevision() >= item.getModRevision());
    }

    long equal() {
        return equal;
    }

    /** Returns whether the target has an equal copy of each key of the source. */
    boolean isComplete() {
        return different.count() == 0 && onlyInSource.count() == 0;
    }

    /** Returns how both sides compare once the target has exactly the keys of the source. */
    KeyComparison afterReplacing() {
        KeyComparison after = new KeyComparison(export);
        after.equal = equal + different.count() + onlyInSource.count();
        return after;
    }

    List<String> lines() {
        return List.of(
                "Equal:          " + Phrases.count(equal, "key"),
                "Different:      " + different,
                "Only in etcd:   " + (export ? onlyInTarget : onlyInSource),
                "Only in raftd:  " + (export ? onlyInSource : onlyInTarget));
    }
}
