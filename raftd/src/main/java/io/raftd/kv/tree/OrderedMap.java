package io.raftd.kv.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map that can be forked (copied) in O(1). Keys are byte arrays in unsigned lexicographic
 * order.
 *
 * <p>The map is a copy-on-write B+tree. Each map has an owner token, and marks every node that it
 * creates with this token. A map changes a node in place only if the node has the map's current
 * token. Otherwise the map copies the node first. Forking gives both maps new tokens, so shared
 * nodes never change.
 *
 * <p>A map is not thread-safe, but different threads may use different forks. Keys and values are
 * never copied, so callers must not modify a key after inserting it.
 */
public final class OrderedMap<V> {
    /** Receives mappings in key order. Its exceptions propagate to the caller. */
    @FunctionalInterface
    public interface Visitor<V, X extends Exception> {
        /** Returns true to continue, or false to stop the iteration. */
        boolean visit(byte[] key, V value) throws X;
    }

    private static final byte[] LEAST = {};

    private Object owner = new Object();
    private Node<V> root;
    private long size;

    public OrderedMap() {
        root = new Node<>(owner, 0);
    }

    private OrderedMap(Node<V> root, long size) {
        this.root = root;
        this.size = size;
    }

    /** Returns an independent copy in O(1). */
    public OrderedMap<V> fork() {
        owner = new Object();
        return new OrderedMap<>(root, size);
    }

    public long size() {
        return size;
    }

    public @Nullable V get(byte[] key) {
        Node<V> node = root;
        while (node.height > 0) {
            node = node.child(node.indexOfChild(key));
        }
        int at = node.search(key);
        return at < 0 ? null : node.value(at);
    }

    /** Sets the key's value. Returns the previous value, or null if the key was absent. */
    public @Nullable V put(byte[] key, V value) {
        Node<V> leaf = leafToChange(key);
        int at = leaf.search(key);
        V old = at < 0 ? null : leaf.value(at);
        set(leaf, at, key, value);
        return old;
    }

    /**
     * Returns the leaf for the key. Ensures that this map owns the leaf and that a slot is free.
     */
    private Node<V> leafToChange(byte[] key) {
        root = root.ownedBy(owner);
        if (root.isFull()) {
            root = new Node<>(owner, root);
            root.splitChild(0);
        }
        Node<V> node = root;
        while (node.height > 0) {
            node = node.childWithSpace(key);
        }
        return node;
    }

    private void set(Node<V> leaf, int at, byte[] key, V value) {
        if (at >= 0) {
            leaf.slots[at] = value;
        } else {
            leaf.insert(~at, key, value);
            size++;
        }
    }

    /** Removes the key. Returns its value, or null if the key was absent. */
    public @Nullable V remove(byte[] key) {
        root = root.ownedBy(owner);
        V old = remove(root, key);
        size -= old == null ? 0 : 1;
        while (root.height > 0 && root.count == 1) {
            root = root.child(0);
        }
        return old;
    }

    private static <V> @Nullable V remove(Node<V> node, byte[] key) {
        if (node.height == 0) {
            int at = node.search(key);
            if (at < 0) {
                return null;
            }
            V old = node.value(at);
            node.delete(at);
            return old;
        }
        int i = node.indexOfChild(key);
        V old = remove(node.ownChild(i), key);
        if (old != null) {
            node.shrinkChild(i);
        }
        return old;
    }

    /** Returns the smallest key, or null if the map is empty. */
    public byte @Nullable [] firstKey() {
        Node<V> node = root;
        while (node.height > 0) {
            node = node.child(0);
        }
        return node.count == 0 ? null : node.keys[0];
    }

    /** Returns the smallest key at or after {@code from}, or null if there is none. */
    public byte @Nullable [] ceilingKey(byte[] from) {
        byte[][] found = {null};
        forEachFrom(from, (key, _) -> {
            found[0] = key;
            return false;
        });
        return found[0];
    }

    /** Visits the mappings at or after {@code from} in order, until the visitor returns false. */
    public <X extends Exception> void forEachFrom(byte[] from, Visitor<? super V, X> visitor)
            throws X {
        visit(root, from, visitor);
    }

    /** Visits all mappings in order, until the visitor returns false. */
    public <X extends Exception> void forEach(Visitor<? super V, X> visitor) throws X {
        visit(root, LEAST, visitor);
    }

    private static <V, X extends Exception> boolean visit(
            Node<V> node, byte[] from, Visitor<? super V, X> visitor) throws X {
        if (node.height == 0) {
            int at = node.search(from);
            for (int i = at < 0 ? ~at : at; i < node.count; i++) {
                if (!visitor.visit(node.keys[i], node.value(i))) {
                    return false;
                }
            }
            return true;
        }
        int first = node.indexOfChild(from);
        for (int i = first; i < node.count; i++) {
            if (!visit(node.child(i), i == first ? from : LEAST, visitor)) {
                return false;
            }
        }
        return true;
    }

    /**
     * A tree node. A leaf has height 0 and holds values in its slots. An inner node holds children
     * in its slots, and uses its keys as separators: {@code keys in child i - 1 < keys[i] <= keys
     * in child i}. An inner node does not use {@code keys[0]}.
     *
     * <p>In a large map, most of the search time goes to CPU cache misses while reading keys. To
     * avoid most of these misses, a node copies eight bytes of each key into {@link #heads}. A
     * search compares those bytes first.
     */
    private static final class Node<V> {
        private static final int CAPACITY = 32;

        private final Object owner;
        private final int height;
        private final byte[][] keys;

        /** For each key, the eight bytes that follow the common prefix. */
        private final long[] heads;

        private final Object[] slots;
        private int count;

        /**
         * The length of a prefix that all keys in this node share. It need not be the longest such
         * prefix.
         */
        private int skip;

        Node(Object owner, int height) {
            this.owner = owner;
            this.height = height;
            keys = new byte[CAPACITY][];
            heads = new long[CAPACITY];
            slots = new Object[CAPACITY];
        }

        /** Creates a new root whose only child is the old root. */
        Node(Object owner, Node<V> child) {
            this(owner, child.height + 1);
            keys[0] = LEAST;
            slots[0] = child;
            count = 1;
        }

        /** Returns this node if {@code changer} owns it, otherwise a copy with that owner. */
        @SuppressWarnings("ReferenceEquality")
        Node<V> ownedBy(Object changer) {
            if (owner == changer) {
                return this;
            }
            Node<V> copy = new Node<>(changer, height);
            copy.append(this, 0);
            System.arraycopy(heads, 0, copy.heads, 0, count);
            copy.skip = skip;
            return copy;
        }

        boolean isFull() {
            return count == CAPACITY;
        }

        @SuppressWarnings("unchecked") // a leaf's slots hold only values
        V value(int i) {
            return (V) slots[i];
        }

        @SuppressWarnings("unchecked") // an inner node's slots hold only nodes
        Node<V> child(int i) {
            return (Node<V>) slots[i];
        }

        @SuppressWarnings("ReferenceEquality")
        Node<V> ownChild(int i) {
            // Write to the array only if the child changes. Any write makes the garbage collector
            // scan the array, even if the stored reference stays the same.
            if (child(i).owner != owner) {
                slots[i] = child(i).ownedBy(owner);
            }
            return child(i);
        }

        /** Returns the index of the first key in use. */
        private int first() {
            return height == 0 ? 0 : 1;
        }

        int indexOfChild(byte[] key) {
            int at = search(key);
            return at < 0 ? ~at - 1 : at;
        }

        /** Returns the index of the key, or {@code ~insertionPoint} if the key is absent. */
        int search(byte[] key) {
            long head = ByteWords.at(key, skip);
            int low = first();
            int high = count - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                int order = Long.compareUnsigned(heads[middle], head);
                if (order == 0) {
                    order = Arrays.compareUnsigned(keys[middle], key);
                }
                if (order == 0) {
                    return middle;
                }
                if (order < 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            int side = sideOf(key);
            return side == 0 ? ~low : side < 0 ? ~first() : ~count;
        }

        /**
         * Compares the key with the node's common prefix. Returns 0 if the key has the prefix.
         * Otherwise the result is negative if the key sorts before all keys in the node, and
         * positive if it sorts after them.
         */
        private int sideOf(byte[] key) {
            int first = first();
            return count == first
                    ? 0
                    : Arrays.compareUnsigned(
                            key, 0, Math.min(skip, key.length), keys[first], 0, skip);
        }

        void insert(int at, byte[] key, Object slot) {
            boolean agrees = count > first() && sideOf(key) == 0;
            move(at, at + 1);
            keys[at] = key;
            slots[at] = slot;
            if (agrees) {
                heads[at] = ByteWords.at(key, skip);
            } else {
                setHeads();
            }
        }

        void delete(int at) {
            move(at + 1, at);
        }

        /** Shifts the slots from index {@code from} onwards so that they start at {@code to}. */
        private void move(int from, int to) {
            System.arraycopy(keys, from, keys, to, count - from);
            System.arraycopy(heads, from, heads, to, count - from);
            System.arraycopy(slots, from, slots, to, count - from);
            truncate(count + to - from);
        }

        private void truncate(int newCount) {
            if (newCount < count) {
                Arrays.fill(keys, newCount, count, null);
                Arrays.fill(slots, newCount, count, null);
            }
            count = newCount;
        }

        /**
         * Returns the child for the key. Ensures that the child has this node's owner and a free
         * slot. A full child is split now, while this node still has space for the new half.
         */
        Node<V> childWithSpace(byte[] key) {
            int i = indexOfChild(key);
            Node<V> child = ownChild(i);
            if (!child.isFull()) {
                return child;
            }
            splitChild(i);
            return child(indexOfChild(key));
        }

        /**
         * Moves the upper half of a full child into a new right sibling. The child must have this
         * node's owner.
         */
        void splitChild(int i) {
            Node<V> left = child(i);
            Node<V> right = new Node<>(owner, left.height);
            right.append(left, CAPACITY / 2);
            right.setHeads();
            left.truncate(CAPACITY / 2);
            left.setHeads();
            insert(i + 1, right.keys[0], right);
        }

        private void append(Node<V> other, int from) {
            System.arraycopy(other.keys, from, keys, count, other.count - from);
            System.arraycopy(other.slots, from, slots, count, other.count - from);
            count += other.count - from;
        }

        /** Recomputes the common prefix and the heads. */
        void setHeads() {
            int first = first();
            if (first < count) {
                int mismatch = Arrays.mismatch(keys[first], keys[count - 1]);
                skip = mismatch < 0 ? keys[first].length : mismatch;
            }
            for (int i = first; i < count; i++) {
                heads[i] = ByteWords.at(keys[i], skip);
            }
        }

        /**
         * Rebalances after a key was removed from child {@code i}, which must have this node's
         * owner. An empty child is dropped, and a small child is merged with a small sibling. When
         * inner nodes merge, their separator key moves down into the merged node.
         */
        void shrinkChild(int i) {
            if (child(i).count == 0) {
                delete(i);
                return;
            }
            int left = i + 1 < count ? i : i - 1;
            if (child(i).count > CAPACITY / 4
                    || left < 0
                    || child(left).count + child(left + 1).count > CAPACITY / 2) {
                return;
            }
            Node<V> joined = ownChild(left);
            int seam = joined.count;
            joined.append(child(left + 1), 0);
            if (joined.height > 0) {
                joined.keys[seam] = keys[left + 1];
            }
            joined.setHeads();
            delete(left + 1);
        }
    }
}
