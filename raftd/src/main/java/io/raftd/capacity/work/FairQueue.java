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
 *       (and so differ by less than a factor of two) form a <i>group</i>, in which their clients
 *       take turns. Each group gets the same share of the total cost, so the queue serves about
 *       1000 items of 1 KiB for each item of 1 MiB. A cheap item thus passes the costly ones of any
 *       number of clients, and a costly item does not wait for endless cheap ones.
 *   <li><b>Overtaking needs credit.</b> When the oldest item leaves, the queue earns its cost as
 *       <i>credit</i>. Any other item leaves only if the credit covers its cost, and spends that
 *       much. While an item waits, only older items earn credit. So the items that leave before it
 *       cost at most twice as much as those older items, plus the {@link #MAX_CREDIT} that may have
 *       been saved before.
 * </ol>
 */
public final class FairQueue<T> {
    /** The most credit that the queue saves. An item that costs more never overtakes. */
    private static final long MAX_CREDIT = 2 << 20;

    private final Map<Object, ArrayDeque<Item>> clients = new HashMap<>();

    /** The first item of each client, from the oldest to the newest. */
    private final TreeSet<Item> byAge = new TreeSet<>();

    /**
     * The first item of each client, in groups of similar cost. The key is the highest bit of the
     * costs in the group.
     */
    private final Map<Long, Group> bySize = new TreeMap<>();

    /**
     * The queue's virtual clock: the total cost that one group would have been served by now, if it
     * had always had items waiting.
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
     * Returns an item to the front of its client's items, for example because it was removed but
     * could not be processed. The parameters are those of {@link #add}.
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
     * Returns the group whose first item is due next, or null if the credit does not cover that
     * item. On null, the caller takes the oldest item instead, which earns credit. The item of
     * another group must not be chosen instead, even if it is cheap enough. Such items could keep
     * spending the credit, so that it would never suffice for the item that is due.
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
     * Takes a client's {@code former} first item out of the competition, and enters {@code next} in
     * its place. If {@code next} is null, the client has no items left and is forgotten.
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
        return bySize.computeIfAbsent(item.size(), unused -> new Group());
    }

    private ArrayDeque<Item> itemsOf(Object client) {
        return clients.computeIfAbsent(client, unused -> new ArrayDeque<>(2));
    }
}
