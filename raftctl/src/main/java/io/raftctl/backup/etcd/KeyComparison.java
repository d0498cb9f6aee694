package io.raftctl.backup.etcd;

import com.google.protobuf.ByteString;
import io.raftctl.storage.files.RestoreRule;
import io.raftctl.storage.files.RestoreRule.Kind;
import io.raftctl.storage.files.RestoreRule.Verdict;
import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.keys.KeyMerge;
import io.raftctl.storage.keys.KeyTally;
import io.raftctl.storage.past.SizeChange;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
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

    /** The keys of a merge that stay as the target has them, by the {@link RestoreRule}. */
    final KeyTally leftAlone = new KeyTally(3);

    /** How the target's state grows if it gets the source's keys. */
    final SizeChange size = new SizeChange();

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

    /** Compares etcd with raftd, which is to lose all its keys. {@code each} gets those of etcd. */
    static KeyComparison ofExactImport(
            KeySource etcd, KeyCursor<KeyValue> raftd, Consumer<KeyValue> each) {
        KeyComparison comparison = new KeyComparison(false);
        return comparison.compare(etcd, raftd, each, (_, _) -> false, (original, copy) -> {
            if (original == null) {
                comparison.size.remove(copy);
            }
        });
    }

    /**
     * Compares etcd with raftd, which is to keep its other keys.
     *
     * @param each receives each key of etcd
     * @param force whether etcd's keys replace those that a client of raftd may own
     * @param spared the keys to leave alone. It grows, and so keeps one that expires between
     *     passes.
     * @param unequal receives each other key of etcd that is missing or different in raftd
     */
    static KeyComparison ofMerge(
            KeySource etcd,
            KeyCursor<KeyValue> raftd,
            Consumer<KeyValue> each,
            boolean force,
            Set<ByteString> spared,
            Consumer<KeyValue> unequal) {
        BiPredicate<KeyValue, @Nullable KeyValue> stays = (item, copy) -> {
            if (!force && verdict(item, copy) == Verdict.LEAVE_ALONE) {
                spared.add(item.getKey());
            }
            return spared.contains(item.getKey());
        };
        return new KeyComparison(false).compare(etcd, raftd, each, stays, (original, _) -> {
            if (original != null) {
                unequal.accept(original);
            }
        });
    }

    /**
     * The leases move with their clients, so etcd's locks are plain expiring keys here. A key that
     * has the same lease on both sides keeps its owner if it is written again.
     */
    private static Verdict verdict(KeyValue item, @Nullable KeyValue copy) {
        boolean sameOwner = copy != null && copy.getLease() == item.getLease();
        return RestoreRule.ofRestore(
                item.getLease() == 0 ? Kind.PERMANENT : Kind.EXPIRING,
                sameOwner ? Kind.ABSENT : Kind.of(copy));
    }

    /** Compares raftd with etcd. {@code each} receives each key of raftd. */
    static KeyComparison ofExport(
            KeySource raftd,
            KeyCursor<KeyValue> etcd,
            Consumer<KeyValue> each,
            Differences differences) {
        return new KeyComparison(true).compare(raftd, etcd, each, (_, _) -> false, differences);
    }

    private KeyComparison compare(
            KeySource source,
            KeyCursor<KeyValue> copies,
            Consumer<KeyValue> each,
            BiPredicate<KeyValue, @Nullable KeyValue> stays,
            Differences differences) {
        for (KeyMerge.Match match : KeyMerge.of(source.keys(), copies)) {
            KeyValue item = match.left();
            KeyValue copy = match.right();
            if (item != null) {
                each.accept(item);
                if (item.getLease() != 0 && source.ttlMs(item.getLease()) == 0) {
                    expired.add(item);
                    item = null;
                }
            }
            if (item == null) {
                if (copy != null) {
                    onlyInTarget.add(copy);
                    differences.found(null, copy);
                }
            } else if (copy != null && isEqual(item, copy)) {
                equal++;
                needLease(item);
            } else if (stays.test(item, copy)) {
                leftAlone.add(item);
            } else {
                (copy == null ? onlyInSource : different).add(item);
                needLease(item);
                size.add(item);
                size.remove(copy);
                differences.found(item, copy);
            }
        }
        return this;
    }

    private void needLease(KeyValue item) {
        if (item.getLease() != 0) {
            leases.add(item.getLease());
        }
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
