package io.raftd.kv.tree;

import org.jspecify.annotations.Nullable;

/** A node of a {@link KeyTree}. Only a node that is not shared may be changed. */
abstract sealed class TreeNode permits TreeLeaf, TreeBranch {
    /** How far {@link #append} fills a node, in percent. The largest record still fits then. */
    static final int BULK_FILL = 70;

    /** See {@link Generations}. */
    final long generation;

    /** The number of keys in and below this node. */
    long size;

    /** An upper bound on the create revisions of those keys. */
    long newestCreation = Long.MIN_VALUE;

    TreeNode(long generation) {
        this.generation = generation;
    }

    /** The upper half of a node that was split, and the smallest key that belongs there. */
    record Split(byte[] separator, TreeNode right) {}

    /** Returns how full the node is, in percent. */
    abstract int fill();

    abstract long heapBytes();

    abstract TreeNode copy(long newGeneration);

    /**
     * Adds a key after all others. If this node is full, returns a new sibling that has the key.
     */
    abstract @Nullable Split append(byte[] key, Cell cell);

    /** Moves the upper half of this node into a new node. */
    abstract Split split(long newGeneration);

    /** Appends the contents of this node's right sibling, which is left unchanged. */
    abstract void absorb(byte[] separator, TreeNode right);
}
