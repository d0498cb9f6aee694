package io.raftd.capacity.work;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A queue in which clients take turns, but no item waits much longer than it would in the order of
 * arrival. Each item has a <i>cost</i>, such as its size in bytes. Each client's items keep their
 * order, so only its first item competes. Two rules choose the next item:
 *
 * <ol>
 *   <li><b>Each size of item gets an equal share.</b> Items whose costs have the same highest bit
 *       (and so differ by less than a factor of two) form a <i>group</i>. Within a group, the
 *       clients take turns. Each group gets the same share of the total cost, so the queue serves
 *       about 1000 items of 1 KiB for each item of 1 MiB. A cheap item therefore need not wait for
 *       all costly items, however many clients send those. And a steady stream of cheap items
 *       cannot starve a costly one.
 *   <li><b>Overtaking needs credit.</b> When the oldest item leaves, the queue earns that item's
 *       cost as <i>credit</i>. Any other item may leave only if the credit covers its cost, and
 *       spends that much credit. This bounds the wait: if the items that arrived before an item
 *       cost C in total, then the items that leave before it cost at most 2 C, plus up to
 *       {@link #MAX_CREDIT} of credit that was saved earlier.
 * </ol>
 */
public final class FairQueue<T> {
    /** The most credit that the queue saves. An item that costs more never overtakes. */
    private static final long MAX_CREDIT = 2 << 20;

    private final Map<Object, ArrayDeque<Item>> clients = new HashMap<>();

    /** The first item of each client, ordered by arrival with the oldest first. */
    private final TreeSet<Item> byAge = new TreeSet<>();

    /**
     * The first item of each client, in groups of similar cost. The key is the highest bit of the
     * costs in the group.
     */
    private final Map<Long, Group> bySize = new TreeMap<>();

    /**
     * A virtual clock: the cost that the queue would have served from one group by now, if that
     * group had always had items waiting.
     */
    private long share;

    private long credit = MAX_CREDIT;
    private long added;

    private final class Item implements Comparable<Item> {
        final long number = added++;
        final Object client;
        final T value;
        final long cost;
        final long arrivedAt;

        Item(Object client, T value, long cost, long arrivedAt) {
            this.client = client;
            this.value = value;
            this.cost = cost;
            this.arrivedAt = arrivedAt;
        }

        long size() {
            return Long.highestOneBit(cost);
        }

        @Override
        public int compareTo(Item other) {
            return arrivedAt == other.arrivedAt
                    ? Long.compare(number, other.number)
                    : Long.signum(arrivedAt - other.arrivedAt);
        }
    }

    private final class Group {
        final Set<Item> items = new LinkedHashSet<>();

        /** The value of {@link #share} when the group was created or last served. */
        long servedAt = share;

        Item first() {
            return items.iterator().next();
        }

        /**
         * Returns the value of {@link #share} at which the group's first item is due. The group
         * with the lowest value is served next.
         */
        long due() {
            return servedAt + first().cost;
        }
    }

    public boolean isEmpty() {
        return byAge.isEmpty();
    }

    /**
     * Adds an item after the other items of its client.
     *
     * @param arrivedAt when the item began to wait, on a monotonic clock. If it has already waited
     *     in another queue, pass the time at which it entered that one.
     */
    public void add(Object client, T value, long cost, long arrivedAt) {
        ArrayDeque<Item> items = itemsOf(client);
        items.add(new Item(client, value, cost, arrivedAt));
        if (items.size() == 1) {
            enter(items.element());
        }
    }

    /**
     * Puts an item in front of the other items of its client, for example because the caller has
     * removed it but could not process it. The parameters are those of {@link #add}.
     */
    public void putBack(Object client, T value, long cost, long arrivedAt) {
        ArrayDeque<Item> items = itemsOf(client);
        Item former = items.peek();
        items.addFirst(new Item(client, value, cost, arrivedAt));
        if (former == null) {
            enter(items.element());
        } else {
            replace(former, items.element());
        }
    }

    /** Returns the item whose turn it is, or null if none waits. */
    public @Nullable T peek() {
        return isEmpty() ? null : first(dueGroup()).value;
    }

    /** Removes and returns the item whose turn it is. */
    public T remove() {
        Group group = dueGroup();
        Item item = first(group);
        if (group != null) {
            share = Math.max(share, group.due());
            group.servedAt = share;
        }
        boolean overtakes = item != byAge.first();
        credit = overtakes ? credit - item.cost : Math.min(MAX_CREDIT, credit + item.cost);
        ArrayDeque<Item> items = itemsOf(item.client);
        items.remove();
        replace(item, items.peek());
        return item.value;
    }

    /** Removes and returns the items that match, wherever they stand. It visits all items. */
    public List<T> removeIf(Predicate<T> unwanted) {
        List<T> removed = new ArrayList<>();
        for (Item first : List.copyOf(byAge)) {
            ArrayDeque<Item> items = itemsOf(first.client);
            for (int left = items.size(); left > 0; left--) {
                Item item = items.remove();
                if (unwanted.test(item.value)) {
                    removed.add(item.value);
                } else {
                    items.add(item);
                }
            }
            if (items.peek() != first) {
                replace(first, items.peek());
            }
        }
        return removed;
    }

    /**
     * Returns the group that should be served next according to the rule of equal shares. It
     * ignores groups whose first item costs more than {@link #MAX_CREDIT}. Returns null if no group
     * remains, or if the credit does not cover the chosen group's first item. The caller then takes
     * the queue's oldest item, which earns credit.
     *
     * <p>The method must not fall back to another group whose item is cheap enough. Such cheap
     * items could keep spending the credit, so that it would never suffice for the chosen group.
     */
    private @Nullable Group dueGroup() {
        Group due = null;
        for (Group group : bySize.values()) {
            if (group.first().cost <= MAX_CREDIT && (due == null || group.due() < due.due())) {
                due = group;
            }
        }
        return due != null && due.first().cost <= credit ? due : null;
    }

    private Item first(@Nullable Group due) {
        return due == null ? byAge.first() : due.first();
    }

    /**
     * Updates {@link #byAge} and {@link #bySize} after a client's first item has changed. A client
     * without a {@code next} one is forgotten.
     */
    private void replace(Item former, @Nullable Item next) {
        if (next == null) {
            clients.remove(former.client);
        } else {
            enter(next);
        }
        byAge.remove(former);
        Set<Item> group = groupOf(former).items;
        group.remove(former);
        if (group.isEmpty()) {
            bySize.remove(former.size());
        }
    }

    private void enter(Item item) {
        byAge.add(item);
        groupOf(item).items.add(item);
    }

    private Group groupOf(Item item) {
        return bySize.computeIfAbsent(item.size(), _ -> new Group());
    }

    private ArrayDeque<Item> itemsOf(Object client) {
        return clients.computeIfAbsent(client, _ -> new ArrayDeque<>(2));
    }
}
