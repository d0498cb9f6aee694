package io.raftd.kv.tree;

import static java.util.Objects.requireNonNull;

import io.raftd.keys.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map from keys to cells: a copy-on-write B+tree whose leaves are pages of bytes. Copying
 * the tree costs O(1), and counting the keys of a range O(log n). Keys are in unsigned
 * lexicographic order.
 */
public final class KeyTree {
    private final Generations generations;

    /** Set if this tree is a read-only copy made by {@link #pin}. */
    private final Generations.@Nullable Pin pin;

    private TreeNode root;

    /** The indexes of the children that lead to the leaf being updated. The root's is lowest. */
    private long path;

    /**
     * The upper half of the leaf that was split last. It alone keeps the array of a full page,
     * because ascending keys fill it next, and each of them would otherwise copy it to make it
     * grow. It is never shared with a pinned copy.
     */
    private @Nullable TreeLeaf spacious;

    /** Computes a key's next cell from its current one. Null stands for an absent key. */
    @FunctionalInterface
    public interface Update {
        @Nullable
        Cell apply(@Nullable Cell old);
    }

    public KeyTree() {
        generations = new Generations();
        pin = null;
        root = new TreeLeaf(generations.current());
    }

    private KeyTree(Generations generations, Generations.@Nullable Pin pin, TreeNode root) {
        this.generations = generations;
        this.pin = pin;
        this.root = root;
    }

    /** Returns a read-only copy, which must be closed with {@link #unpin}. */
    public KeyTree pin() {
        releaseSpace();
        return new KeyTree(generations, pin == null ? generations.pin() : pin.duplicate(), root);
    }

    public void unpin() {
        requireNonNull(pin).close();
    }

    /** Returns how much memory this pinned copy holds that the original has let go. */
    public long retainedBytes() {
        return requireNonNull(pin).retainedBytes();
    }

    /** Tells the pinned copies that the original, which had the given size, is no longer used. */
    public void discard(long bytes) {
        generations.dropped(0, bytes);
    }

    public long size() {
        return root.size;
    }

    /** Returns the key's cell without copying it, or null if the key is absent. */
    public @Nullable PackedCell find(byte[] key) {
        TreeNode node = root;
        while (node instanceof TreeBranch branch) {
            node = branch.child(branch.indexOf(key));
        }
        TreeLeaf leaf = (TreeLeaf) node;
        int i = leaf.search(key);
        return i < 0 ? null : leaf.cell(i);
    }

    public long count(KeyRange range) {
        byte[] limit = TreeCursor.limit(range);
        return Math.max(0, (limit == null ? size() : rank(limit)) - rank(range.key()));
    }

    /** Returns the number of keys that are smaller than the given key. */
    private long rank(byte[] key) {
        long smaller = 0;
        TreeNode node = root;
        while (node instanceof TreeBranch branch) {
            int index = branch.indexOf(key);
            for (int i = 0; i < index; i++) {
                smaller += branch.child(i).size;
            }
            node = branch.child(index);
        }
        return smaller + ((TreeLeaf) node).rank(key);
    }

    /** Returns a cursor over all keys. It is valid until this tree changes. */
    public TreeCursor cursor() {
        return cursor(KeyRange.prefix(new byte[0]), Long.MIN_VALUE);
    }

    /**
     * Returns a cursor that visits at least the keys of the range that were created after the given
     * revision. It is valid until this tree changes.
     */
    public TreeCursor cursor(KeyRange range, long createdAfter) {
        return new TreeCursor(root, range, createdAfter);
    }

    public void put(byte[] key, Cell cell) {
        update(key, _ -> cell);
    }

    /**
     * Adds a key that is greater than all others. This fills one page after the other, without a
     * search or a split. The tree must never have been pinned.
     */
    public void append(byte[] key, Cell cell) {
        TreeNode.Split overflow = root.append(key, cell);
        if (overflow != null) {
            TreeBranch parent = new TreeBranch(generations.current(), root);
            parent.add(overflow);
            root = parent;
        }
    }

    public void remove(byte[] key) {
        update(key, _ -> null);
    }

    /** Inserts, replaces or removes a key. The function must not use this tree. */
    public void update(byte[] key, Update update) {
        if (pin != null) {
            throw new IllegalStateException("a pinned tree is read-only");
        }
        TreeLeaf leaf = writableLeaf(key);
        long size = leaf.size;
        long newestCreation = leaf.newestCreation;
        int fill = leaf.fill();
        updateLeaf(leaf, key, update);
        // The branches depend only on these three, which most overwrites leave as they are.
        if (leaf.size != size || leaf.newestCreation != newestCreation || leaf.fill() != fill) {
            rebalance(leaf.size - size);
        }
    }

    /** Returns the leaf to which a key belongs, after copying the shared nodes on the way. */
    private TreeLeaf writableLeaf(byte[] key) {
        root = writable(root);
        TreeNode node = root;
        path = 0;
        for (int shift = 0; node instanceof TreeBranch branch; shift += TreeBranch.INDEX_BITS) {
            int i = branch.indexOf(key);
            path |= (long) i << shift;
            node = writableChild(branch, i);
        }
        return (TreeLeaf) node;
    }

    private void updateLeaf(TreeLeaf leaf, byte[] key, Update update) {
        int found = leaf.search(key);
        Cell cell = update.apply(found < 0 ? null : leaf.cell(found).unpack());
        TreeLeaf.LargeValue replaced = found < 0 ? null : leaf.largeValue(found);
        if (replaced != null) {
            generations.dropped(replaced.generation(), replaced.bytes().length());
        }
        if (cell != null && found < 0) {
            leaf.insert(~found, key, cell, generations.current());
        } else if (cell != null) {
            leaf.write(found, key, cell, generations.current());
        } else if (found >= 0) {
            leaf.remove(found);
        }
    }

    /** Updates the nodes above the updated leaf, which has gained {@code added} keys. */
    private void rebalance(long added) {
        rebalance(root, path, added);
        if (root.fill() >= 100) {
            TreeBranch parent = new TreeBranch(generations.current(), root);
            split(parent, 0);
            root = parent;
        }
        while (root instanceof TreeBranch branch && branch.count() == 1) {
            root = branch.child(0);
        }
    }

    private void rebalance(TreeNode node, long indexes, long added) {
        if (!(node instanceof TreeBranch branch)) {
            return;
        }
        int i = (int) indexes & (1 << TreeBranch.INDEX_BITS) - 1;
        TreeNode child = branch.child(i);
        rebalance(child, indexes >>> TreeBranch.INDEX_BITS, added);
        branch.size += added;
        branch.newestCreation = Math.max(branch.newestCreation, child.newestCreation);
        if (child.size == 0) {
            branch.remove(i);
        } else if (child.fill() >= 100) {
            split(branch, i);
        } else if (child.fill() < 25 && branch.count() > 1) {
            mergeIfSmall(branch, Math.min(i, branch.count() - 2));
        }
    }

    private void split(TreeBranch parent, int i) {
        parent.splitChild(i, generations.current());
        if (parent.child(i + 1) instanceof TreeLeaf upper) {
            releaseSpace();
            spacious = upper;
        }
    }

    private void releaseSpace() {
        if (spacious != null) {
            spacious.releaseBytes();
            spacious = null;
        }
    }

    private void mergeIfSmall(TreeBranch branch, int left) {
        TreeNode right = branch.child(left + 1);
        if (branch.child(left).fill() + right.fill() < 75) {
            writableChild(branch, left).absorb(branch.separator(left + 1), right);
            branch.remove(left + 1);
            generations.dropped(right.generation, right.heapBytes());
        }
    }

    private TreeNode writableChild(TreeBranch branch, int i) {
        TreeNode child = writable(branch.child(i));
        branch.replace(i, child);
        return child;
    }

    private TreeNode writable(TreeNode node) {
        if (!generations.isShared(node.generation)) {
            return node;
        }
        generations.dropped(node.generation, node.heapBytes());
        return node.copy(generations.current());
    }
}
