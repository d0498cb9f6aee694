package io.raftd.capacity.work;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * A queue in which clients take turns by cost, and each client's items keep their order. This is
 * weighted fair queuing: a virtual clock shows how much each waiting client would have received if
 * all were served at once, and the item that would be complete first goes first. So a cheap item
 * overtakes the costly ones of any number of clients, and a costly one still gets its turn.
 */
public final class FairQueue<T> {
    /** A higher cost counts as this, or its item would wait too long behind many cheap ones. */
    private static final long MAX_COST = 2 << 20;

    private final Map<Object, ArrayDeque<Item<T>>> clients = new HashMap<>();
    private final PriorityQueue<Turn> turns = new PriorityQueue<>();
    private long clock;
    private long turnsGiven;

    private record Item<T>(T value, long cost) {}

    /** The place of a client's first item. */
    private record Turn(long due, long number, Object client) implements Comparable<Turn> {
        @Override
        public int compareTo(Turn other) {
            return due == other.due
                    ? Long.compare(number, other.number)
                    : Long.compare(due, other.due);
        }
    }

    public boolean isEmpty() {
        return turns.isEmpty();
    }

    public void add(Object client, T value, long cost) {
        ArrayDeque<Item<T>> items = itemsOf(client);
        items.add(new Item<>(value, Math.min(cost, MAX_COST)));
        if (items.size() == 1) {
            giveTurn(client);
        }
    }

    /** Returns the item whose turn it is, or null if none waits. */
    public @Nullable T peek() {
        return isEmpty() ? null : itemsOf(turns.element().client).element().value;
    }

    /** Removes and returns the item whose turn it is. */
    public T remove() {
        Object client = turns.remove().client;
        ArrayDeque<Item<T>> items = itemsOf(client);
        Item<T> item = items.remove();
        clock += 1 + item.cost / clients.size();
        if (items.isEmpty()) {
            clients.remove(client);
        } else {
            giveTurn(client);
        }
        return item.value;
    }

    private void giveTurn(Object client) {
        turns.add(new Turn(clock + itemsOf(client).element().cost, turnsGiven++, client));
    }

    private ArrayDeque<Item<T>> itemsOf(Object client) {
        return clients.computeIfAbsent(client, unused -> new ArrayDeque<>(2));
    }
}
