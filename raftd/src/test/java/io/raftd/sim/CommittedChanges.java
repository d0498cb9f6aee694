package io.raftd.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.keys.KeyRange;
import io.raftd.kv.Contents;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.RecordContents;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.raft.model.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The simulator's reference list of all changes to keys. It is built by applying each committed
 * entry to a store that never crashes. The simulator checks that watches deliver the changes in
 * this list.
 */
final class CommittedChanges {
    private final KeyValueStore store = new KeyValueStore();
    private final TreeMap<Long, List<Change>> byRevision = new TreeMap<>();

    /**
     * The revisions at which a backup was restored. A restore changes keys without reporting the
     * changes.
     */
    private final TreeSet<Long> restores = new TreeSet<>();

    /** The number of keys at each revision with which an entry has ended. */
    private final Map<Long, Long> keyCounts = new HashMap<>();

    private final Consumer<Change> listener;
    private long applied;

    CommittedChanges(Consumer<Change> listener) {
        this.listener = listener.andThen(change -> byRevision
                .computeIfAbsent(change.revision(), r -> new ArrayList<>())
                .add(change));
    }

    QueryResult.Totals totals() {
        return (QueryResult.Totals) store.query(new Query.Totals());
    }

    @Nullable
    String value(String key) {
        Item item = ((QueryResult.Got) store.query(new Query.Get(key.getBytes(UTF_8)))).item();
        return item == null ? null : new String(item.value(), UTF_8);
    }

    /**
     * Applies an entry that a node is applying. Does nothing if a node has begun with the entry
     * before.
     */
    void applied(Entry entry) {
        if (entry.index() <= applied) {
            return;
        }
        applied = entry.index();
        QueryResult.Totals before = totals();
        Contents.apply(store, entry, listener);
        QueryResult.Totals after = totals();
        long revision = after.revision();
        keyCounts.put(revision, after.keys());
        if (before.historyLimit() > 0
                && revision > before.revision()
                && !byRevision.containsKey(revision)) {
            restores.add(revision);
        }
    }

    /** Returns the number of changes from a revision on. */
    long countFrom(long revision) {
        return byRevision.tailMap(revision).values().stream()
                .mapToLong(List::size)
                .sum();
    }

    /**
     * Returns the oldest revision that wrote a value which the revisions {@code from} to
     * {@code through} replace, or else {@code through}.
     */
    long oldestReferenced(long from, long through) {
        return byRevision.subMap(from, through + 1).values().stream()
                .flatMap(List::stream)
                .map(Change::previous)
                .filter(old -> old != null && old.value().length > 0)
                .mapToLong(Item::modRevision)
                .reduce(through, Math::min);
    }

    /** Returns the keys at a revision of the history, or null if they are not known here. */
    @Nullable
    List<Item> keysAt(long revision) {
        if (revision < 1 || revision > totals().revision() || restores.higher(revision) != null) {
            return null;
        }
        Map<byte[], Item> keys = new TreeMap<>(Arrays::compareUnsigned);
        Contents.of(store.reader()).items().forEach(item -> keys.put(item.key(), item));
        byRevision.tailMap(revision, false).descendingMap().values().stream()
                .flatMap(List::stream)
                .forEach(change -> keys.compute(change.key(), (key, now) -> change.previous()));
        return List.copyOf(keys.values());
    }

    /** Checks that a node shows a revision whole, and not while it is being written. */
    void checkKeys(long revision, long keys) {
        Violation.unless(
                revision <= totals().revision() && keyCounts.getOrDefault(revision, keys) == keys,
                "Read: a node shows a part of revision %d, with %d keys",
                revision,
                keys);
    }

    static boolean same(@Nullable Item a, @Nullable Item b) {
        return a == null || b == null
                ? a == null && b == null
                : Arrays.equals(a.key(), b.key())
                        && Arrays.equals(a.value(), b.value())
                        && a.createRevision() == b.createRevision()
                        && a.modRevision() == b.modRevision()
                        && a.version() == b.version()
                        && a.lease() == b.lease();
    }

    private static boolean same(Change a, Change b) {
        return Arrays.equals(a.key(), b.key())
                && a.revision() == b.revision()
                && same(a.item(), b.item())
                && same(a.previous(), b.previous());
    }

    /**
     * Checks that a page has exactly the changes of the revisions {@code from} to {@code through}.
     */
    void checkPage(KeyRange keys, long from, long through, List<Change> page) {
        Violation.unless(
                from - 1 <= through && through <= totals().revision(),
                "Watch: a page that starts at revision %d ends at %d",
                from,
                through);
        Violation.unless(
                restores.subSet(from, through + 1).isEmpty(),
                "Watch: the page of revisions %d to %d passes over a restore",
                from,
                through);
        List<Change> expected = byRevision.subMap(from, through + 1).values().stream()
                .flatMap(List::stream)
                .filter(change -> keys.contains(change.key()))
                .toList();
        if (page.size() != expected.size()
                || !IntStream.range(0, page.size())
                        .allMatch(i -> same(page.get(i), expected.get(i)))) {
            throw new Violation("Watch: revisions %d to %d arrive as %s instead of %s"
                    .formatted(
                            from, through, RecordContents.of(page), RecordContents.of(expected)));
        }
    }
}
